package dev.keelson.api.etcd.compaction;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Keeps the history of a given duration, the retention. Only the compactor's loop calls it.
 *
 * <p>As in etcd, it samples the revision ten times per interval (the retention, at most an hour), and compacts to the
 * oldest sample within the retention: first after one retention, then once per interval. A failed compaction is retried
 * at the next sample.
 */
final class PeriodicSchedule implements Schedule {
  private static final Duration INTERVAL_MAX = Duration.ofHours(1);
  private static final int SAMPLES_PER_INTERVAL = 10;

  private final Duration interval;
  private final int samplesMax;
  private final Deque<Long> samples = new ArrayDeque<>();
  private Duration untilNext;
  private long lastNanos;
  private long lastRevision;

  PeriodicSchedule(Duration retention, long nowNanos) {
    this.interval = retention.compareTo(INTERVAL_MAX) > 0 ? INTERVAL_MAX : retention;
    this.samplesMax = (int) retention.dividedBy(step()) + 1;
    this.untilNext = retention;
    this.lastNanos = nowNanos;
  }

  @Override
  public Duration step() {
    return interval.dividedBy(SAMPLES_PER_INTERVAL);
  }

  @Override
  public boolean checksAtOnce() {
    return true;
  }

  @Override
  public OptionalLong check(long nowNanos, long revision, boolean leads) {
    // Decide on the samples up to the previous step, then add the current sample.
    OptionalLong due = leads ? due(nowNanos) : OptionalLong.empty();
    samples.addLast(revision);
    if (samples.size() > samplesMax) {
      samples.removeFirst();
    }
    return due;
  }

  private OptionalLong due(long nowNanos) {
    if (samples.isEmpty() || nowNanos - lastNanos < untilNext.toNanos() || samples.getFirst() == lastRevision) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(samples.getFirst());
  }

  @Override
  public void compacted(long nowNanos, long revision) {
    lastNanos = nowNanos;
    lastRevision = revision;
    untilNext = interval;
  }
}
