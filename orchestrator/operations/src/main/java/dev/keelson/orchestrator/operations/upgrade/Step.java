package dev.keelson.orchestrator.operations.upgrade;

/**
 * One machine's part of an upgrade.
 *
 * @param from the version that it ran before
 * @param sha256 the checksum of its package; empty for a rollback, and until the machine has responded
 * @param note why it is off, has failed, or is left to the administrator
 */
public record Step(Machine machine, String from, State state, String sha256, String note) {
  private static final int TEXT_MAX = 1_000;

  /** A machine usually goes through the first four states, in order. */
  public enum State {
    /** It fetches and checks its package. */
    STAGING,
    STAGED,
    INSTALLING,
    DONE,
    FAILED,
    /** It is assessed again when it returns. */
    OFF,
    /** It cannot take part. */
    MANUAL;

    boolean isActive() {
      return this == STAGING || this == STAGED || this == INSTALLING;
    }
  }

  public Step {
    from = printable(from);
    note = printable(note);
  }

  /** Truncates and removes control characters, because nodes supply texts that reach the store and terminals. */
  static String printable(String text) {
    var cut = text.length() <= TEXT_MAX ? text
        : text.substring(0, TEXT_MAX / 2 - 3) + "..." + text.substring(text.length() - TEXT_MAX / 2);
    return cut.replaceAll("[\\p{Cc}\\p{Cs}]+", " ");
  }

  Step with(Machine successor) {
    return new Step(successor, from, state, sha256, note);
  }

  Step with(State reached, String why) {
    return new Step(machine, from, reached, sha256, why);
  }
}
