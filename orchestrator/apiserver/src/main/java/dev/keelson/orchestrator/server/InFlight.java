package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.flow.ConcurrencyLimit;
import dev.keelson.orchestrator.flow.FlowClock;
import dev.keelson.orchestrator.flow.FlowSettings;
import dev.keelson.orchestrator.flow.Ticket;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/** Counts executing requests, except watches and streams, and limits those that no priority level limits. */
final class InFlight {
  private static final int RETRY_AFTER_SECONDS = 1;

  /** The length of a queue, as a multiple of its limit. The HTTP server limits the bytes of the waiting requests. */
  private static final long QUEUE_FACTOR = 10;

  private static final Set<String> READS = Set.of("get", "list", "head");

  private final Kind reads;
  private final Kind writes;
  private final ConcurrencyLimit healthChecks;

  /** Exempt requests have their own limit, so that those in its queue do not take every slot that becomes free. */
  private record Kind(ConcurrencyLimit exempt, ConcurrencyLimit others, LongAdder executing) {
    Kind(int max, FlowClock time) {
      this(limit(max, max * QUEUE_FACTOR, time), limit(max, 0, time), new LongAdder());
    }
  }

  InFlight(FlowSettings settings, FlowClock time) {
    this.reads = new Kind(settings.readsMax(), time);
    this.writes = new Kind(settings.writesMax(), time);
    this.healthChecks = limit(settings.readsMax(), 0, time);
  }

  private static ConcurrencyLimit limit(int executingMax, long waitingMax, FlowClock time) {
    return new ConcurrencyLimit(executingMax == 0 ? Integer.MAX_VALUE : executingMax, waitingMax, time);
  }

  /** Admits or rejects a request. Thread-safe. */
  Ticket enter(RequestInfo info) {
    return limitOf(info, kind(info).others()).enter(Duration.ZERO);
  }

  /** Lets an exempt request wait, because Kubernetes never rejects those. Thread-safe. */
  Ticket enterExempt(RequestInfo info, Duration timeout) {
    return limitOf(info, kind(info).exempt()).enter(timeout);
  }

  /** A health check behind other requests could get the server restarted. */
  private ConcurrencyLimit limitOf(RequestInfo info, ConcurrencyLimit usual) {
    return info.isHealthCheck() ? healthChecks : usual;
  }

  /** Counts a request while it runs. Thread-safe. */
  void run(RequestInfo info, Runnable request) {
    var executing = kind(info).executing();
    executing.increment();
    try {
      request.run();
    } finally {
      executing.decrement();
    }
  }

  private Kind kind(RequestInfo info) {
    return READS.contains(info.verb()) ? reads : writes;
  }

  /** Returns the numbers of executing requests, by metric labels. */
  Map<Map<String, String>, Double> executingByKind() {
    return Map.of(
        Map.of("request_kind", "readOnly"), reads.executing().doubleValue(),
        Map.of("request_kind", "mutating"), writes.executing().doubleValue());
  }

  static Refusal tooManyRequests() {
    return Refusals.tooManyRequests("too many requests, please try again later", RETRY_AFTER_SECONDS);
  }
}
