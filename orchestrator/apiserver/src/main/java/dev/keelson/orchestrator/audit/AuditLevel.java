package dev.keelson.orchestrator.audit;

/** How much of a request is recorded. Each level includes those before it. */
public enum AuditLevel {
  NONE("None"),
  METADATA("Metadata"),
  REQUEST("Request"),
  REQUEST_RESPONSE("RequestResponse");

  private final String text;

  AuditLevel(String text) {
    this.text = text;
  }

  public boolean includes(AuditLevel other) {
    return compareTo(other) >= 0;
  }

  /** Returns the name used in policies and events. */
  @Override
  public String toString() {
    return text;
  }
}
