package dev.keelson.orchestrator.flow;

/**
 * Limits for concurrent requests.
 *
 * @param fairness whether FlowSchemas and PriorityLevelConfigurations take effect
 * @param pacing whether busy clients are slowed down in favour of others; requires {@code fairness}
 * @param readsMax the maximum of concurrent reads; 0 means no limit, also for {@code writesMax}
 */
public record FlowSettings(boolean fairness, boolean pacing, int readsMax, int writesMax) {
  /** kube-apiserver's defaults. */
  public static final FlowSettings DEFAULT = new FlowSettings(true, true, 400, 200);

  /** Returns the total of seats that the priority levels share. */
  public int seats() {
    return Math.clamp((long) readsMax + writesMax, 0, Integer.MAX_VALUE);
  }
}
