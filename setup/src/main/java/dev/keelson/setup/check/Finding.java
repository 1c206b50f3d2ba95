package dev.keelson.setup.check;

import java.util.Locale;

/**
 * One result of a check.
 *
 * @param fix a command for root, or an instruction where no command does it; empty if nothing is wrong, or if the
 *     message contains the remedy
 */
public record Finding(Check check, Status status, String message, String fix) {
  public enum Status {
    OK,
    SKIPPED,
    /** The node runs, but something may not work. */
    WARNING,
    /** The node or server would not work. */
    ERROR;

    String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Formats the finding as init and join print it. */
  String text() {
    return message + (fix.isEmpty() ? "" : "\n  fix: " + fix);
  }
}
