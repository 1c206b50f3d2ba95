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

  private final Count reads;
  private final Count writes;
  private final ConcurrencyLimit healthChecks;

  private record Count(ConcurrencyLimit limit, LongAdder executing) {
    Count(int max, long queueFactor, FlowClock time) {
      this(new ConcurrencyLimit(max == 0 ? Integer.MAX_VALUE : max, max * queueFactor, time), new LongAdder());
    }
  }

  /**
   * With fairness, only exempt requests are limited here. Kubernetes never rejects those, so they wait. Without it,
   * excess requests are rejected at once.
   */
  InFlight(FlowSettings settings, FlowClock time) {
    long queueFactor = settings.fairness() ? QUEUE_FACTOR : 0;
    this.reads = new Count(settings.readsMax(), queueFactor, time);
    this.writes = new Count(settings.writesMax(), queueFactor, time);
    this.healthChecks = new Count(settings.readsMax(), 0, time).limit();
  }

  /** Admits or rejects a health check. Behind other requests, it could get the server restarted. Thread-safe. */
  Ticket enterHealthCheck() {
    return healthChecks.enter(Duration.ZERO);
  }

  /** Admits, queues or rejects a request. Thread-safe. */
  Ticket enter(RequestInfo info, Duration timeout) {
    return count(info).limit().enter(timeout);
  }

  /** Counts a request while it runs. Thread-safe. */
  void run(RequestInfo info, Runnable request) {
    var executing = count(info).executing();
    executing.increment();
    try {
      request.run();
    } finally {
      executing.decrement();
    }
  }

  private Count count(RequestInfo info) {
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
