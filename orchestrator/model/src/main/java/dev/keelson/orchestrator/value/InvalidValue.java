package dev.keelson.orchestrator.value;

/** A text cannot be parsed; the message is Go's or Kubernetes'. This is a normal result, so it has no stack trace. */
public final class InvalidValue extends RuntimeException {
  public InvalidValue(String message) {
    super(message, null, false, false);
  }

  /** Returns the message, which is never null. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
