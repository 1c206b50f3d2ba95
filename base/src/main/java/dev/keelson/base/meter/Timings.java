package dev.keelson.base.meter;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts durations in buckets. Thread-safe. */
public final class Timings {
  private static final double NANOS = 1e9;

  private final List<Double> boundsSeconds;
  private final AtomicLongArray counts;
  /** A long would overflow after 292 years, which the lifetimes of certificates add up to quickly. */
  private final DoubleAdder sumNanos = new DoubleAdder();

  public Timings(List<Double> boundsSeconds) {
    this.boundsSeconds = List.copyOf(boundsSeconds);
    this.counts = new AtomicLongArray(boundsSeconds.size() + 1);
  }

  /** Creates buckets whose bounds double, starting at {@code firstSeconds}. */
  public static Timings doubling(double firstSeconds, int bounds) {
    return new Timings(Stream.iterate(firstSeconds, bound -> bound * 2).limit(bounds).toList());
  }

  /** Creates etcd's buckets for disk latency, from 1 ms to 8.192 s. */
  public static Timings ofDisk() {
    return doubling(0.001, 14);
  }

  public void add(long nanos) {
    int bucket = 0;
    while (bucket < boundsSeconds.size() && nanos > boundsSeconds.get(bucket) * NANOS) {
      bucket++;
    }
    counts.incrementAndGet(bucket);
    sumNanos.add((double) nanos);
  }

  public Histogram histogram() {
    List<Long> now = IntStream.range(0, counts.length()).mapToObj(counts::get).toList();
    return new Histogram(boundsSeconds, now, sumNanos.sum() / NANOS);
  }
}
