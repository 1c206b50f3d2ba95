package dev.keelson.bench.campaign.plan;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Steps that begin on a healthy cluster, written as {@code ROLE: STEP; STEP}. The role selects the machine a. The other
 * two are b and c, in the order of their numbers.
 */
public record Episode(Role role, List<Step> steps) {
  public Episode {
    steps = List.copyOf(steps);
    for (int i = 0; i < steps.size(); i++) {
      for (var earlier : steps.subList(0, i)) {
        if (earlier.conflictsWith(steps.get(i))) {
          throw new IllegalArgumentException("'" + earlier + "' and '" + steps.get(i) + "' overlap on one machine");
        }
      }
    }
  }

  static Episode parse(String line) {
    var parts = line.split(":", 2);
    if (parts.length < 2) {
      throw new IllegalArgumentException("'" + line + "' is not ROLE: STEP; STEP ...");
    }
    return new Episode(Role.ofKeyword(parts[0].strip()), Arrays.stream(parts[1].split(";", -1)).map(Step::parse)
        .toList());
  }

  /** Returns the time until the last fault ends. */
  public int seconds() {
    return steps.stream().mapToInt(Step::end).max().orElse(0);
  }

  @Override
  public String toString() {
    return role.keyword() + ": " + steps.stream().map(Step::toString).collect(Collectors.joining("; "));
  }
}
