package dev.keelson.orchestrator.audit.policy;

/** A moment in the life of a request at which an event is created. */
public enum Stage {
  REQUEST_RECEIVED("RequestReceived"),
  /** Of long-running requests, and of those that are not authenticated. */
  RESPONSE_STARTED("ResponseStarted"),
  RESPONSE_COMPLETE("ResponseComplete"),
  /** Instead of {@link #RESPONSE_COMPLETE}, after an unexpected exception. */
  PANIC("Panic");

  private final String text;

  Stage(String text) {
    this.text = text;
  }

  /** As in policies and events. */
  @Override
  public String toString() {
    return text;
  }
}
