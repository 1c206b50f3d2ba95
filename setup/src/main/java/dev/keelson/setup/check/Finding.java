package dev.keelson.setup.check;

import java.util.Locale;

/**
 * One result of a check.
 *
 * @param fix a command for root, or an instruction where no command does it; empty if nothing is wrong, or if the
 *     message contains the remedy
 */
public record Finding(Check check, Status status, String message, String fix) {
  /** How serious it is. */
  public enum Status {
    OK,
    /** The check could not be made. */
    SKIPPED,
    /** The node runs, but something may not work. */
    WARNING,
    /** The node or server would not work. */
    ERROR;

    String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** For init and join. */
  String text() {
    return message + (fix.isEmpty() ? "" : "\n  fix: " + fix);
  }
}
