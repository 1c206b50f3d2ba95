package dev.keelson.raft.traffic;

import dev.keelson.base.time.Time;
import dev.keelson.raft.AppendStats;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Counts the requests in one direction. The rates are those of the last few requests, as in etcd, and 0 after a second
 * without any. Thread-safe.
 */
final class Flow {
  /** The number of requests in the rates, as in etcd. */
  private static final int WINDOW_MAX = 200;

  private static final long SILENCE_NANOS = Duration.ofSeconds(1).toNanos();

  private final Time time;
  private final Deque<Request> window = new ArrayDeque<>(WINDOW_MAX);
  private long count;
  private long windowBytes;

  private record Request(long atNanos, long bytes) {}

  Flow(Time time) {
    this.time = time;
  }

  synchronized void add(long bytes) {
    count++;
    if (window.size() == WINDOW_MAX) {
      windowBytes -= window.removeFirst().bytes();
    }
    window.addLast(new Request(time.monotonicNanos(), bytes));
    windowBytes += bytes;
  }

  synchronized AppendStats.Flow stats() {
    if (window.isEmpty() || time.monotonicNanos() - window.getLast().atNanos() > SILENCE_NANOS) {
      window.clear();
      windowBytes = 0;
    }
    double seconds = window.isEmpty() ? 0 : (window.getLast().atNanos() - window.getFirst().atNanos()) / 1e9;
    return seconds == 0
        ? new AppendStats.Flow(count, 0, 0)
        : new AppendStats.Flow(count, window.size() / seconds, windowBytes / seconds);
  }
}
