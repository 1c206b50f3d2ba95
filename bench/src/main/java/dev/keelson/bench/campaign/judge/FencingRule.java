package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.judge.Violation.seconds;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.keelson.bench.campaign.judge.Violation.Rule;
import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Append;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/** Checks that the fenced pod never runs twice, and is not killed needlessly. */
final class FencingRule {
  /** No software on a frozen machine can prevent a write at the moment when it resumes; the manual says so. */
  private static final long AFTER_RESUMING = 1_000;
  /** The duration of a Lease. Only faults within this time can justify a kill. */
  private static final long LEASE = 35_000;
  /** The manual promises that a fenced pod survives 20 s. The rest is for finding a server again. */
  private static final long SURVIVABLE_MILLIS = 15_000;
  /** A writer that appends this close to the end is still running. */
  private static final long MARGIN = 2_000;
  private static final Set<Kind> STOP_PODS = Set.of(Kind.POWER, Kind.SHUTDOWN, Kind.HALT, Kind.DRAIN, Kind.DISK_FULL);

  private final Records records;
  private final History history;
  /** The appends of each process, in the order of their starts. */
  private final List<List<Append>> writers;

  FencingRule(Records records, History history) {
    this.records = records;
    this.history = history;
    writers = List.copyOf(records.appends().stream()
        .collect(groupingBy(append -> append.machine() + " " + append.process(), LinkedHashMap::new, toList()))
        .values());
  }

  List<Violation> twoWriters() {
    var found = new ArrayList<Violation>();
    for (int i = 0; i + 1 < writers.size(); i++) {
      var successor = writers.get(i + 1).getFirst();
      var late = writers.get(i).stream().filter(append -> append.time() >= successor.time() && !isResuming(append))
          .toList();
      if (!late.isEmpty()) {
        found.add(new Violation(Rule.TWO_WRITERS, late.getFirst().time(), late.getLast().time(),
            "the writer on m%d appended %d lines after one on m%d had started"
                .formatted(late.getFirst().machine(), late.size(), successor.machine())));
      }
    }
    return found;
  }

  private boolean isResuming(Append append) {
    return records.spans().stream().anyMatch(span -> (span.kind() == Kind.PAUSE || span.kind() == Kind.HANG)
        && span.machine() == append.machine() && span.healing() <= append.time()
        && append.time() <= span.end() + AFTER_RESUMING);
  }

  List<Violation> needlessKills() {
    var found = new ArrayList<Violation>();
    for (var writer : writers) {
      var last = writer.getLast();
      if (history.begin <= last.time() && last.time() + MARGIN < history.end && !wasStoppedByFault(last)
          && impairedMillis(last) < SURVIVABLE_MILLIS) {
        found.add(new Violation(Rule.NEEDLESS_KILL, last.time(), last.time(),
            "the writer on m%d stopped, although its node was impaired for only %s of the last %s"
                .formatted(last.machine(), seconds(impairedMillis(last)), seconds(LEASE))));
      }
    }
    return found;
  }

  /** A frozen writer may be killed before it appends again. */
  private boolean wasStoppedByFault(Append last) {
    return records.spans().stream()
        .filter(span -> span.machine() == last.machine() && span.overlaps(last.time() - MARGIN, last.time() + MARGIN))
        .anyMatch(span -> STOP_PODS.contains(span.kind())
            || ((span.kind() == Kind.PAUSE || span.kind() == Kind.HANG)
                && span.end() - span.begin() >= SURVIVABLE_MILLIS));
  }

  private long impairedMillis(Append last) {
    int node = last.machine();
    var moments = List.copyOf(history.between(last.time() - LEASE, last.time()));
    long sum = 0;
    for (int i = 1; i < moments.size(); i++) {
      var moment = moments.get(i);
      if (!moment.hasQuorum(node) || !moment.isReachable(node) || moment.has(node, Kind.DISK_FREEZE)) {
        sum += moment.time() - moments.get(i - 1).time();
      }
    }
    return sum;
  }
}
