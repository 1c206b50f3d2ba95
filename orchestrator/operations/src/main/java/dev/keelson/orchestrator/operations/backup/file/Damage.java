package dev.keelson.orchestrator.operations.backup.file;

import dev.keelson.base.UserError;

/** Creates the errors for a damaged backup. */
final class Damage {
  private static final String REMEDY = "copy it again from where it was saved, or use another backup";

  private Damage() {}

  static UserError truncated(String name) {
    return new UserError(name + " is truncated: " + REMEDY);
  }

  static UserError corrupted(String name) {
    return new UserError(name + " is damaged (its content does not match its checksum): " + REMEDY);
  }
}
