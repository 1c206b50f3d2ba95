package dev.keelson.agent.pod.hook;

/** A lifecycle hook failed; the message is the one that the container's status shows. */
public final class HookFailure extends Exception {
  private static final long serialVersionUID = 1L;

  private final String hook;

  HookFailure(String hook, String message) {
    super(message);
    this.hook = hook;
  }

  /** Of the event about it: {@code FailedPreStopHook}. */
  public String reason() {
    return "Failed" + hook + "Hook";
  }

  /** What an event says. It does not repeat the message, for a server may have put a secret into it. */
  public String summary() {
    return hook + "Hook failed";
  }
}
