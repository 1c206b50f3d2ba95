package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.judge.Violation.seconds;
import static java.util.stream.Collectors.groupingBy;

import dev.keelson.bench.campaign.judge.Violation.Rule;
import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Request;
import dev.keelson.bench.campaign.record.RequestStream;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Checks that requests to a reachable, healthy replica fail only shortly after a fault begins or ends. */
final class RequestRule {
  /** A request that was in flight when a fault began fails this much later. */
  static final long TIMEOUT = 1_000;
  /** A hanging connection gets its reset in response to a retransmission, and TCP sends none between 3.5 and 6.5 s. */
  private static final long RETRANSMISSION = 2_000;
  /** A client that has recorded nothing for this long was not running. */
  private static final long SILENCE = 3_000;
  /** Packet loss makes single requests fail, but hardly this many in a row. */
  private static final int LOST_IN_A_ROW = 20;
  /** Failures that are closer than this are reported together. */
  private static final long GAP = 5_000;

  private final Records records;
  private final History history;
  private final Limits limits;
  private final NavigableSet<Long> changes = new TreeSet<>();

  RequestRule(Records records, History history, Limits limits) {
    this.records = records;
    this.history = history;
    this.limits = limits;
    records.spans().stream().filter(span -> span.kind().scope != Kind.Scope.OPERATION)
        .forEach(span -> changes.addAll(List.of(span.begin(), span.injected(), span.healing(), span.end())));
  }

  List<Violation> check() {
    var found = new ArrayList<Violation>();
    var exemptions = new RequestExemptions(history, records.holders());
    for (var stream : RequestStream.all(Records.nodes(records.witness()))) {
      var requests = records.requests().stream().filter(request -> request.stream().equals(stream)).toList();
      unexcused(stream, requests).stream()
          .collect(groupingBy(request -> exemptions.of(request, grace(stream))))
          .forEach((exemption, failures) -> Runs.of(failures, Request::time, GAP)
              .forEach(run -> found.add(describe(run, requests, exemption))));
    }
    return found;
  }

  private Violation describe(List<Request> failures, List<Request> all, Optional<Exemption> exemption) {
    var last = failures.getLast();
    long from = failures.getFirst().time();
    long sent = all.stream().filter(request -> from <= request.time() && request.time() <= last.time()).count();
    var change = changes.floor(from);
    var until = change == null ? "" : ", until " + seconds(last.time() - change) + " after a change";
    return new Violation(Rule.REQUESTS, from, last.time(),
        "%s: %d of %d failed%s (%s)".formatted(last.stream(), failures.size(), sent, until, last.detail()), exemption);
  }

  private long grace(RequestStream stream) {
    return limits.requests() + (stream.isKeepAlive() ? RETRANSMISSION : 0);
  }

  private List<Request> unexcused(RequestStream stream, List<Request> requests) {
    var found = new ArrayList<Request>();
    for (var session : Runs.of(requests, Request::time, SILENCE)) {
      int inARow = 0;
      for (var request : session) {
        inARow = request.ok() ? 0 : inARow + 1;
        long from = request.time() - grace(stream);
        long to = request.time() + TIMEOUT;
        if (!request.ok() && history.contains(request.time()) && session.getFirst().time() < from
            && changes.subSet(from, true, to, true).isEmpty() && couldBeServed(stream, from, to)
            && (inARow > LOST_IN_A_ROW || !isLossy(stream, from, to))
            && !(inARow == 1 && stream.isKeepAlive() && hasReplicaStopped(stream, from, to))) {
          found.add(request);
        }
      }
    }
    return found;
  }

  /** A pod that stops, as in a rollout, closes its connections. Their clients notice that with one request. */
  private boolean hasReplicaStopped(RequestStream stream, long from, long to) {
    return stream.app().filter(app -> history.hasStopped(app, from, to)).isPresent();
  }

  private boolean isLossy(RequestStream stream, long from, long to) {
    return stream.app().isPresent() && history.between(from, to).stream().anyMatch(ObservedState::hasLoss);
  }

  /** Whether one replica was healthy and within the client's reach for all of this time. */
  private boolean couldBeServed(RequestStream stream, long from, long to) {
    var moments = history.between(from, to);
    return stream.app().map(app -> moments.stream().limit(1).flatMap(first -> first.census().replicas().stream())
            .anyMatch(replica -> replica.app() == app
                && moments.stream().allMatch(moment -> moment.reaches(stream.client(), replica))))
        .orElseGet(() -> moments.stream().allMatch(moment -> moment.runs(stream.client())));
  }
}
