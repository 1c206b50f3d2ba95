package dev.keelson.orchestrator.history.read;

import static java.util.Objects.requireNonNull;

import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs few queries at once, and one for each user, because a query may read all records. Any thread. */
final class QueryPlaces {
  private static final int QUERIES_MAX = 4;

  private final Semaphore places = new Semaphore(QUERIES_MAX, true);
  private final Map<String, Line> lines = new ConcurrentHashMap<>();
  private final Duration waitMax;

  /** @param queries of one user that run or wait */
  private record Line(Semaphore turn, int queries) {}

  /** @param waitMax for the user's turn, and again for a place */
  QueryPlaces(Duration waitMax) {
    this.waitMax = waitMax;
  }

  /** Throws a refusal if the wait is too long. */
  <T> T run(String user, Supplier<T> query) {
    var line = requireNonNull(lines.merge(user, new Line(new Semaphore(1, true), 1),
        (known, _) -> new Line(known.turn(), known.queries() + 1)));
    try {
      return holding(line.turn(), () -> holding(places, query));
    } finally {
      lines.computeIfPresent(user,
          (_, known) -> known.queries() == 1 ? null : new Line(known.turn(), known.queries() - 1));
    }
  }

  private <T> T holding(Semaphore semaphore, Supplier<T> query) {
    try {
      if (semaphore.tryAcquire(waitMax.toMillis(), TimeUnit.MILLISECONDS)) {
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
