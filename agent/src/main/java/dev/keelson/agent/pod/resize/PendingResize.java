package dev.keelson.agent.pod.resize;

/** Why the node has not allocated the desired size: the reason and message of the condition PodResizePending. */
public record PendingResize(String reason, String message) {
  private static final String DEFERRED = "Deferred";

  /** The size fits the node, but other pods use the resources. */
  public static PendingResize deferred(String message) {
    return new PendingResize(DEFERRED, message);
  }

  /** The size does not fit the node even without other pods. */
  public static PendingResize infeasible(String message) {
    return new PendingResize("Infeasible", message);
  }

  public boolean isDeferred() {
    return reason.equals(DEFERRED);
  }
}
