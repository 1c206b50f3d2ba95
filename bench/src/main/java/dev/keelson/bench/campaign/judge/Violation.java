package dev.keelson.bench.campaign.judge;

import java.util.Locale;
import java.util.Optional;

/** A rule that did not hold between two instants. */
public record Violation(Rule rule, long from, long to, String text, Optional<Exemption> exemption) {
  public enum Rule {
    REQUESTS, REPLACEMENT, TWO_WRITERS, LOST_WRITE, TWO_HOLDERS, STATUS, RECOVERY, NEEDLESS_KILL,
    /** The records do not suffice to check a rule. */
    UNCHECKED;

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  Violation(Rule rule, long from, long to, String text) {
    this(rule, from, to, text, Optional.empty());
  }

  public boolean failsTheRun() {
    return exemption.isEmpty();
  }

  static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }
}
