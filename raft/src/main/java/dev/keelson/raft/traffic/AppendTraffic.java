package dev.keelson.raft.traffic;

import dev.keelson.base.time.Time;
import dev.keelson.raft.AppendStats;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the append requests that this member sends and receives. Thread-safe. */
public final class AppendTraffic {
  private final Time time;
  private final Flow sent;
  private final Flow received;
  private final Map<Long, FollowerTimes> followers = new ConcurrentHashMap<>();

  public AppendTraffic(Time time) {
    this.time = time;
    this.sent = new Flow(time);
    this.received = new Flow(time);
  }

  /** Adds a follower to the statistics before anything is sent to it. */
  public void addFollower(long follower) {
    times(follower);
  }

  /** Counts a sent append. Numbers must increase, and the response has the same number. */
  public void sent(long follower, long number, long bytes) {
    sent.add(bytes);
    times(follower).sent(number, time.monotonicNanos());
  }

  public void responded(long follower, long number, boolean success) {
    times(follower).responded(number, success, time.monotonicNanos());
  }

  public void received(long bytes) {
    received.add(bytes);
  }

  public AppendStats stats() {
    var byMember = new TreeMap<Long, AppendStats.Follower>();
    followers.forEach((member, times) -> byMember.put(member, times.stats()));
    return new AppendStats(sent.stats(), received.stats(), byMember);
  }

  private FollowerTimes times(long follower) {
    return followers.computeIfAbsent(follower, _ -> new FollowerTimes());
  }
}
