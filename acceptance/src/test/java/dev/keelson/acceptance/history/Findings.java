package dev.keelson.acceptance.history;

import dev.keelson.acceptance.history.Violation.Promise;
import java.util.ArrayList;
import java.util.List;

/** What clients found broken. Guarded by itself. The first few of a kind are enough. */
final class Findings {
  private static final int EACH_MAX = 5;

  private final List<Violation> violations = new ArrayList<>();

  synchronized void add(Promise promise, String evidence) {
    if (violations.stream().filter(violation -> violation.promise() == promise).count() < EACH_MAX) {
      var violation = new Violation(promise, evidence);
      violations.add(violation);
      System.out.println("nemesis: " + violation); // now, so that it stands beside the fault it came from
    }
  }

  synchronized List<Violation> all() {
    return List.copyOf(violations);
  }
}
