package dev.keelson.agent.fencing;

/** A fenced pod may not start now. The reason is for its status and its events. */
public final class FencingFailure extends Exception {
  static final String NO_LEASE = "FencingLeaseNotHeld";
  static final String NO_GUARD = "FencingUnavailable";

  private static final long serialVersionUID = 1;

  private final String reason;

  public FencingFailure(String reason, String message) {
    super(message);
    this.reason = reason;
  }

  public String reason() {
    return reason;
  }

  public String text() {
    return String.valueOf(getMessage());
  }
}
