package dev.keelson.agent.device.plugin;

/** A container cannot have its devices. */
public final class AllocationFailure extends Exception {
  /** The reason in the status of a pod that is rejected for its devices. */
  public static final String REJECTED = "UnexpectedAdmissionError";

  private final boolean permanent;

  private AllocationFailure(String message, boolean permanent) {
    super(message);
    this.permanent = permanent;
  }

  static AllocationFailure temporary(String message) {
    return new AllocationFailure(message, false);
  }

  static AllocationFailure permanent(String message) {
    return new AllocationFailure(message, true);
  }

  /** Whether the pod is to be rejected; otherwise it waits. */
  public boolean isPermanent() {
    return permanent;
  }

  public String text() {
    return String.valueOf(getMessage());
  }

  /** The message of the rejected pod, as kubelet words it. */
  public String rejection() {
    return "Allocate failed due to " + text() + ", which is unexpected";
  }
}
