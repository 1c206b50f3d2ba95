package dev.keelson.raft.traffic;

import dev.keelson.base.meter.Timings;
import dev.keelson.base.time.Time;
import dev.keelson.raft.PeerStats;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the traffic with each other member. Thread-safe. */
public final class PeerTraffic {
  private final Map<Long, Counters> byMember = new ConcurrentHashMap<>();
  private final Time time;

  public PeerTraffic(Time time) {
    this.time = time;
  }

  public void sent(long member, long bytes) {
    counters(member).sentBytes.add(bytes);
  }

  public void received(long member, long bytes) {
    Counters counters = counters(member);
    counters.receivedBytes.add(bytes);
    counters.lastReceivedNanos = time.monotonicNanos();
  }

  /** Returns when the member's last message arrived, or {@code otherwise} if that is later. */
  public long lastReceivedNanos(long member, long otherwise) {
    Counters counters = byMember.get(member);
    long last = counters == null ? Counters.NEVER : counters.lastReceivedNanos;
    return last == Counters.NEVER || last - otherwise < 0 ? otherwise : last;
  }

  /** Counts a request that got no response. */
  public void failed(long member) {
    counters(member).failures.increment();
  }

  public void roundTrip(long member, long nanos) {
    counters(member).roundTrips.add(nanos);
  }

  public Map<Long, PeerStats> stats() {
    var stats = new TreeMap<Long, PeerStats>();
    byMember.forEach((member, counters) -> stats.put(member, counters.stats()));
    return stats;
  }

  private Counters counters(long member) {
    return byMember.computeIfAbsent(member, _ -> new Counters());
  }

  private static final class Counters {
    private static final long NEVER = Long.MIN_VALUE;

    private volatile long lastReceivedNanos = NEVER;
    private final LongAdder sentBytes = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder failures = new LongAdder();

    /** etcd's buckets for etcd_network_peer_round_trip_time_seconds: from 0.1 ms to 3.3 s. */
    private final Timings roundTrips = Timings.doubling(0.0001, 16);

    private PeerStats stats() {
      return new PeerStats(sentBytes.sum(), receivedBytes.sum(), failures.sum(), roundTrips.histogram());
    }
  }
}
