package dev.keelson.bench.campaign.plan;

import java.util.regex.Pattern;

/**
 * One fault or operation, written as {@code START[+SECONDS] KIND [MACHINES]}, such as {@code 5+60 partial ab}.
 *
 * @param start seconds after the beginning of its episode
 * @param machines a letter from a to c for each machine
 */
public record Step(int start, int seconds, Kind kind, String machines) {
  private static final Pattern TEXT = Pattern.compile("(\\d{1,4})(?:\\+(\\d{1,4}))? +([a-z-]+)(?: +(\\w+))?");

  public Step {
    if (!machines.matches("[abc]*") || machines.length() != kind.machines
        || machines.chars().distinct().count() != kind.machines) {
      throw new IllegalArgumentException(
          kind.keyword() + " takes " + kind.machines + " of the letters a, b and c, not '" + machines + "'");
    }
    if (kind.hasDuration() != (seconds > 0)) {
      throw new IllegalArgumentException(kind.keyword() + (kind.hasDuration() ? " needs a" : " takes no")
          + " duration");
    }
    if (kind == Kind.UPGRADE && start != 0) {
      throw new IllegalArgumentException("upgrade must start at 0");
    }
  }

  static Step parse(String text) {
    var parts = TEXT.matcher(text.strip());
    if (!parts.matches()) {
      throw new IllegalArgumentException("'" + text.strip() + "' is not START[+SECONDS] KIND [MACHINES]");
    }
    return new Step(Integer.parseInt(parts.group(1)), parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2)),
        Kind.ofKeyword(parts.group(3)), parts.group(4) == null ? "" : parts.group(4));
  }

  public int end() {
    return start + seconds;
  }

  boolean conflictsWith(Step other) {
    return kind.scope == Kind.Scope.MACHINE && other.kind.scope == Kind.Scope.MACHINE
        && machines.equals(other.machines) && start <= other.end() && other.start <= end();
  }

  /** The witness is always c. */
  boolean needsThirdNode() {
    return kind.needsNode() && machines.contains("c");
  }

  @Override
  public String toString() {
    return (start + (seconds > 0 ? "+" + seconds : "") + " " + kind.keyword() + " " + machines).strip();
  }
}
