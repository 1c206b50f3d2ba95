package dev.keelson.orchestrator.generator.tables;

/** A missing or unusable input. The message names the place, and is shown without a stack trace. */
final class BadInput extends RuntimeException {
  private static final long serialVersionUID = 1;

  BadInput(String message) {
    super(message);
  }
}
