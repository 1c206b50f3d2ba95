package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts executing requests, except watches and streams, and limits those that no priority level limits. Excess
 * requests are rejected, so that they use no memory here. Thread-safe.
 */
final class InFlight {
  private static final int RETRY_AFTER_SECONDS = 1;

  private static final Set<String> READS = Set.of("get", "list", "head");

  private final Count reads;
  private final Count writes;

  private record Count(Semaphore permits, LongAdder executing) {
    Count(int max) {
      this(new Semaphore(max == 0 ? Integer.MAX_VALUE : max), new LongAdder());
    }
  }

  /** 0 means no limit. */
  InFlight(int readsMax, int writesMax) {
    this.reads = new Count(readsMax);
    this.writes = new Count(writesMax);
  }

  /** Runs a request. If it is {@code limited} and the limit is reached, throws a refusal instead. */
  void run(RequestInfo info, boolean limited, Runnable request) {
    var count = READS.contains(info.verb()) ? reads : writes;
    if (limited && !count.permits().tryAcquire()) {
      throw tooManyRequests();
    }
    count.executing().increment();
    try {
      request.run();
    } finally {
      count.executing().decrement();
      if (limited) {
        count.permits().release();
      }
    }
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
