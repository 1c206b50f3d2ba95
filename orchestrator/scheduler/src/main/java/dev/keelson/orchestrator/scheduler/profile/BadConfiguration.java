package dev.keelson.orchestrator.scheduler.profile;

/** The configuration is invalid; the message names the field and the reason. */
public final class BadConfiguration extends RuntimeException {
  BadConfiguration(String field, String problem) {
    super(field + ": " + problem);
  }
}
