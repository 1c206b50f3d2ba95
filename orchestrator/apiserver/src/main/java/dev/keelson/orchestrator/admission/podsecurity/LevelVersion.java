package dev.keelson.orchestrator.admission.podsecurity;

import java.util.Optional;

/**
 * A level in a given version of Kubernetes.
 *
 * @param minor the x of v1.x, or {@link #LATEST}
 */
record LevelVersion(Level level, int minor) {
  static final int LATEST = Integer.MAX_VALUE;
  static final String EXPECTED = "must be \"latest\" or \"v1.x\"";
  static final LevelVersion NONE = new LevelVersion(Level.PRIVILEGED, LATEST);

  /** Enough for any version, and few enough for an int. */
  private static final int DIGITS_MAX = 6;

  /** Reads {@code latest} or {@code v1.24}. */
  static Optional<Integer> version(String text) {
    if (text.equals("latest")) {
      return Optional.of(LATEST);
    }
    var digits = text.startsWith("v1.") ? text.substring(3) : "";
    boolean plain = !digits.isEmpty() && digits.length() <= DIGITS_MAX
        && digits.chars().allMatch(c -> c >= '0' && c <= '9') && (digits.length() == 1 || digits.charAt(0) != '0');
    return plain ? Optional.of(Integer.parseInt(digits)) : Optional.empty();
  }

  LevelVersion with(Level other) {
    return new LevelVersion(other, minor);
  }

  LevelVersion with(int otherMinor) {
    return new LevelVersion(level, otherMinor);
  }

  /** Returns for example {@code restricted:latest}. */
  @Override
  public String toString() {
    return level.text() + ":" + (minor == LATEST ? "latest" : "v1." + minor);
  }
}
