package dev.keelson.orchestrator.generator.tables;

/** A missing or unusable input. The message names the place, and is shown without a stack trace. */
final class BadInput extends RuntimeException {
  BadInput(String message) {
    super(message);
  }
}
