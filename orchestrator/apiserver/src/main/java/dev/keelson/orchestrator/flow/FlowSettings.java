package dev.keelson.orchestrator.flow;

/**
 * Limits for concurrent requests.
 *
 * @param fairness whether FlowSchemas and PriorityLevelConfigurations take effect
 * @param pacing whether busy clients are slowed down for others; only with {@code fairness}
 * @param readsMax 0 for no limit, like {@code writesMax}
 */
public record FlowSettings(boolean fairness, boolean pacing, int readsMax, int writesMax) {
  /** kube-apiserver's defaults. */
  public static final FlowSettings USUAL = new FlowSettings(true, true, 400, 200);

  /** What the priority levels share. */
  public int seats() {
    return Math.clamp((long) readsMax + writesMax, 0, Integer.MAX_VALUE);
  }
}
