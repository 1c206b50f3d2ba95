package dev.keelson.agent.pod.hook;

/** A lifecycle hook failed; the message is the one that the container's status shows. */
public final class HookFailure extends Exception {
  private final String hook;

  HookFailure(String hook, String message) {
    super(message);
    this.hook = hook;
  }

  /** Returns the reason for the event, such as {@code FailedPreStopHook}. */
  public String reason() {
    return "Failed" + hook + "Hook";
  }

  /** Returns the event's text. It omits the message, which may contain a secret from an HTTP response. */
  public String summary() {
    return hook + "Hook failed";
  }
}
