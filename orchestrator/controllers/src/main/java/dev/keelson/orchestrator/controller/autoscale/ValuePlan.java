package dev.keelson.orchestrator.controller.autoscale;

/**
 * Computes the number of pods from a value that they have in common, such as the length of a queue.
 *
 * @param value in thousandths, as is the target
 * @param target for all pods together, or for each
 */
record ValuePlan(long value, long target, Tolerance tolerance) {
  /**
   * For a target that is meant for all pods together (kubernetes' getUsageRatioReplicaCount).
   *
   * @param ready how many pods bring about the value
   */
  int replicas(int current, int ready) {
    double ratio = (double) value / target;
    if (current == 0) {
      return (int) Math.ceil(ratio);
    }
    return tolerance.admits(ratio) ? current : (int) Math.ceil(ratio * ready);
  }

  /** For a target of each pod (kubernetes' GetExternalPerPodMetricReplicas). */
  int replicasForEach(int current) {
    double ratio = (double) value / ((double) target * current);
    return tolerance.admits(ratio) ? current : (int) Math.ceil((double) value / target);
  }

  /** What each pod has of the value. */
  long each(int current) {
    return current == 0 ? value : Math.ceilDiv(value, current);
  }
}
