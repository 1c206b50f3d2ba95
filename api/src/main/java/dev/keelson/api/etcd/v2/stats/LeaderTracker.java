package dev.keelson.api.etcd.v2.stats;

import dev.keelson.base.time.Time;
import dev.keelson.base.time.WallTime;
import dev.keelson.raft.LeadershipListener;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/** Remembers the current leader, and since when this member has known it. Thread-safe. */
public final class LeaderTracker implements LeadershipListener {
  private final Time time;
  private final WallTime wallTime;
  private final AtomicReference<Seen> seen = new AtomicReference<>(new Seen(0, 0, 0));

  /** A leader, and when it was first seen by both clocks. */
  private record Seen(long leaderId, long sinceMonotonic, long sinceUnix) {}

  public LeaderTracker(Time time, WallTime wallTime) {
    this.time = time;
    this.wallTime = wallTime;
  }

  @Override
  public void elected(long term) {}

  @Override
  public void leadershipLost() {}

  /** While there is no leader, the last one is still shown, as in etcd. */
  @Override
  public void leaderChanged(long leaderId) {
    if (leaderId != 0 && leaderId != seen.get().leaderId()) {
      seen.set(new Seen(leaderId, time.monotonicNanos(), wallTime.unixNanos()));
    }
  }

  /** Returns 0 until a leader has been seen. */
  long leaderId() {
    return seen.get().leaderId();
  }

  long sinceUnix() {
    return seen.get().sinceUnix();
  }

  Duration uptime() {
    return Duration.ofNanos(time.monotonicNanos() - seen.get().sinceMonotonic());
  }
}
