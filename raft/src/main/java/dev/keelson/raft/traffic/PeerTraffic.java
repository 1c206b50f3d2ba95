package dev.keelson.raft.traffic;

import dev.keelson.base.meter.Timings;
import dev.keelson.base.time.Time;
import dev.keelson.raft.PeerFigures;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the traffic with each other member. Thread-safe. */
public final class PeerTraffic {
  private final Map<Long, Line> lines = new ConcurrentHashMap<>();
  private final Time time;

  public PeerTraffic(Time time) {
    this.time = time;
  }

  public void sent(long member, long bytes) {
    line(member).sentBytes.add(bytes);
  }

  public void received(long member, long bytes) {
    Line line = line(member);
    line.receivedBytes.add(bytes);
    line.heardNanos = time.monotonicNanos();
  }

  /** Returns when the member's last message arrived, or {@code otherwise} if that is later. */
  public long heardNanos(long member, long otherwise) {
    Line line = lines.get(member);
    long heard = line == null ? Line.NEVER : line.heardNanos;
    return heard == Line.NEVER || heard - otherwise < 0 ? otherwise : heard;
  }

  /** Counts a request that got no response. */
  public void failed(long member) {
    line(member).failures.increment();
  }

  public void roundTrip(long member, long nanos) {
    line(member).roundTrips.add(nanos);
  }

  public Map<Long, PeerFigures> figures() {
    var figures = new TreeMap<Long, PeerFigures>();
    lines.forEach((member, line) -> figures.put(member, line.figures()));
    return figures;
  }

  private Line line(long member) {
    return lines.computeIfAbsent(member, _ -> new Line());
  }

  private static final class Line {
    private static final long NEVER = Long.MIN_VALUE;

    private volatile long heardNanos = NEVER;
    private final LongAdder sentBytes = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder failures = new LongAdder();

    /** etcd's buckets for etcd_network_peer_round_trip_time_seconds: from 0.1 ms to 3.3 s. */
    private final Timings roundTrips = Timings.doubling(0.0001, 16);

    private PeerFigures figures() {
      return new PeerFigures(sentBytes.sum(), receivedBytes.sum(), failures.sum(), roundTrips.histogram());
    }
  }
}
