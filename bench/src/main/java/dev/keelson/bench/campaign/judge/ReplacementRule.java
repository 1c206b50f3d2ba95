package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.judge.Violation.seconds;

import dev.keelson.bench.campaign.judge.Violation.Rule;
import dev.keelson.bench.campaign.record.App;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that a lost or unreachable pod is replaced in time while a majority is connected and has a usable node. The
 * clock restarts when another replica or usable node is lost, because that loss may have hit the replacement.
 */
final class ReplacementRule {
  private ReplacementRule() {}

  static List<Violation> check(History history, Limits limits) {
    var found = new ArrayList<Violation>();
    for (var app : App.values()) {
      long limit = app == App.FENCED ? limits.fenced() : limits.stateless();
      for (var shortage : shortages(history, app)) {
        long from = shortage.getFirst().time();
        var last = shortage.getLast();
        if (last.time() - from > limit) {
          found.add(new Violation(Rule.REPLACEMENT, from, last.time(), "%s had %d of %d reachable replicas for %s"
              .formatted(app.keyword(), reachable(last, app), app.replicas, seconds(last.time() - from)),
              ShortageExemptions.of(shortage, app, limit)));
        }
      }
    }
    return found;
  }

  private static List<List<ObservedState>> shortages(History history, App app) {
    var all = new ArrayList<List<ObservedState>>();
    var current = new ArrayList<ObservedState>();
    for (var moment : history.all()) {
      boolean isShort = reachable(moment, app) < app.replicas && !moment.usableNodes().isEmpty();
      if (!current.isEmpty() && (!isShort || reachable(moment, app) < reachable(current.getLast(), app)
          || !moment.usableNodes().containsAll(current.getLast().usableNodes()))) {
        current = new ArrayList<>();
      }
      if (isShort) {
        if (current.isEmpty()) {
          all.add(current);
        }
        current.add(moment);
      }
    }
    return all;
  }

  private static long reachable(ObservedState moment, App app) {
    return moment.census().replicas().stream()
        .filter(replica -> replica.app() == app && moment.isReachable(replica.machine())).count();
  }
}
