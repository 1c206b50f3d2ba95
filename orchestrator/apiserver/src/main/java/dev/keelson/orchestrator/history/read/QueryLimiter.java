package dev.keelson.orchestrator.history.read;

import static java.util.Objects.requireNonNull;

import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Limits concurrent history queries, in total and to one per user, since each may read all records. Thread-safe. */
final class QueryLimiter {
  private static final int QUERIES_MAX = 4;

  private final Semaphore slots = new Semaphore(QUERIES_MAX, true);
  private final Map<String, UserQueue> queues = new ConcurrentHashMap<>();
  private final Duration timeout;

  /** One user's semaphore, and the number of that user's running or waiting queries. */
  private record UserQueue(Semaphore turn, int queries) {}

  /** The timeout applies twice: to the wait for the user's previous query, and to the wait for a free slot. */
  QueryLimiter(Duration timeout) {
    this.timeout = timeout;
  }

  /** Throws a refusal if the wait is too long. */
  <T> T run(String user, Supplier<T> query) {
    var queue = requireNonNull(queues.merge(user, new UserQueue(new Semaphore(1, true), 1),
        (known, _) -> new UserQueue(known.turn(), known.queries() + 1)));
    try {
      return withPermit(queue.turn(), () -> withPermit(slots, query));
    } finally {
      queues.computeIfPresent(user,
          (_, known) -> known.queries() == 1 ? null : new UserQueue(known.turn(), known.queries() - 1));
    }
  }

  private <T> T withPermit(Semaphore semaphore, Supplier<T> query) {
    try {
      if (semaphore.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        try {
          return query.get();
        } finally {
          semaphore.release();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw Refusals.tooManyRequests("too many queries of the history are running; try again", 1);
  }
}
