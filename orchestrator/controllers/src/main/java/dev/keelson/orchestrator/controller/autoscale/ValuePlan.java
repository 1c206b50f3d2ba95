package dev.keelson.orchestrator.controller.autoscale;

/**
 * Computes the number of pods from a value that they have in common, such as the length of a queue.
 *
 * @param value the measured value, in thousandths
 * @param target the target in thousandths, either in total or per pod
 */
record ValuePlan(long value, long target, Tolerance tolerance) {
  /**
   * Returns the replicas for a total target (kubernetes' getUsageRatioReplicaCount).
   *
   * @param ready the number of pods that produce the value
   */
  int replicas(int current, int ready) {
    double ratio = (double) value / target;
    if (current == 0) {
      return (int) Math.ceil(ratio);
    }
    return tolerance.covers(ratio) ? current : (int) Math.ceil(ratio * ready);
  }

  /** Returns the replicas for a per-pod target (kubernetes' GetExternalPerPodMetricReplicas). */
  int replicasForPerPodTarget(int current) {
    double ratio = (double) value / ((double) target * current);
    return tolerance.covers(ratio) ? current : (int) Math.ceil((double) value / target);
  }

  long valuePerPod(int current) {
    return current == 0 ? value : Math.ceilDiv(value, current);
  }
}
