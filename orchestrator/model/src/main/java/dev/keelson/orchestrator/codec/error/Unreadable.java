package dev.keelson.orchestrator.codec.error;

/** A document cannot be parsed; the message is Go's. Callers of this package get a {@code Refusal} instead. */
public final class Unreadable extends RuntimeException {
  public Unreadable(String message) {
    super(message, null, false, false);
  }

  /** Returns the message, which is never null. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
