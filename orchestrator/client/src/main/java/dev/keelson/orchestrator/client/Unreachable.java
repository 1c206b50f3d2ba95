package dev.keelson.orchestrator.client;

/** The server did not respond. The request may or may not have been executed. */
public final class Unreachable extends RuntimeException {
  public Unreachable(String message, Throwable cause) {
    super(message, cause);
  }
}
