package dev.keelson.orchestrator.controller.autoscale;

/** The target usage of a metric. */
sealed interface Target {
  /** A percentage of the pods' requests. */
  record Utilization(int percent) implements Target {}

  /** An average value per pod, in thousandths. */
  record Average(long milli) implements Target {}
}
