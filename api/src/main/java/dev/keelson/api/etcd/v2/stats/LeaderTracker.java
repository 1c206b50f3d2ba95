package dev.keelson.api.etcd.v2.stats;

import dev.keelson.base.time.Time;
import dev.keelson.base.time.WallTime;
import dev.keelson.raft.LeadershipListener;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/** Remembers the current leader, and since when this member has known it. Any thread. */
public final class LeaderTracker implements LeadershipListener {
  private final Time time;
  private final WallTime wallTime;
  private final AtomicReference<Seen> seen = new AtomicReference<>(new Seen(0, 0, 0));

  /** Both clocks, when a leader came. */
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

  /** 0 before the first. */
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
