package dev.keelson.orchestrator.audit.policy;

/** A moment in the life of a request at which an event is created. */
public enum Stage {
  REQUEST_RECEIVED("RequestReceived"),
  /** Only long-running and unauthenticated requests have this stage. */
  RESPONSE_STARTED("ResponseStarted"),
  RESPONSE_COMPLETE("ResponseComplete"),
  /** Replaces {@link #RESPONSE_COMPLETE} after an unexpected exception. */
  PANIC("Panic");

  private final String text;

  Stage(String text) {
    this.text = text;
  }

  /** Returns the name used in policies and events. */
  @Override
  public String toString() {
    return text;
  }
}
