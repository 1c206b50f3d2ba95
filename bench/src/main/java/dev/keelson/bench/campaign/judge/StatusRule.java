package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.judge.Violation.seconds;

import dev.keelson.bench.campaign.judge.Violation.Rule;
import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Status;
import dev.keelson.bench.campaign.record.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks that {@code keelson status} reports a lasting fault and names an affected machine. */
public final class StatusRule {
  /** The cluster works during these faults, or repairs them by itself. */
  private static final Set<Kind> MAY_GO_UNREPORTED = Set.of(Kind.LOSS, Kind.FLAP, Kind.FIREWALL, Kind.DISK_DAMAGE);
  /** A fault must outlast the limit by this long before a missing result counts as a violation. */
  private static final long MARGIN_MILLIS = 25_000;

  private StatusRule() {}

  public static boolean mustReport(Kind kind) {
    return kind.scope != Kind.Scope.OPERATION && !MAY_GO_UNREPORTED.contains(kind);
  }

  static List<Violation> check(Records records, History history, Limits limits) {
    var found = new ArrayList<Violation>();
    for (var fault : records.spans().stream().filter(span -> mustReport(span.kind())).toList()) {
      long from = fault.injected() + limits.status();
      var statuses = records.statuses().stream().filter(it -> from <= it.begin() && it.end() <= fault.healing())
          .toList();
      statuses.stream().filter(status -> !reports(status, fault, history)).reduce((_, later) -> later)
          .ifPresent(status -> found.add(new Violation(Rule.STATUS, status.begin(), status.end(),
              "%s after '%s', keelson status on m%d said: %s %s".formatted(seconds(status.begin() - fault.injected()),
                  fault.name(), status.machine(), status.health(), status.problems()).strip())));
      if (statuses.isEmpty() && fault.healing() - from >= MARGIN_MILLIS
          && history.between(from, fault.healing()).stream().allMatch(moment -> !moment.usableNodes().isEmpty())) {
        found.add(new Violation(Rule.UNCHECKED, from, fault.healing(),
            "keelson status gave no result during '" + fault.name() + "'"));
      }
    }
    return found;
  }

  /** Without a quorum, the command cannot know more than that something is wrong. */
  private static boolean reports(Status status, Span fault, History history) {
    var name = Pattern.compile("\\b(m|10\\.0\\.0\\.)[" + fault.machine() + (fault.peer() > 0 ? fault.peer() : "")
        + "]\\b");
    return !status.isHealthy() && (name.matcher(status.problems()).find()
        || history.between(status.begin() - ObservedState.SERVER_START, status.end()).stream()
            .anyMatch(moment -> !moment.hasQuorum(status.machine())));
  }
}
