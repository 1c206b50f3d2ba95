package dev.keelson.bench.measure;

/** A workload, and the number of its requests that takes a few seconds. */
public record Batch(CountedLoad load, int requests) {
  public Outcome send(Target target, int percent) throws InterruptedException {
    return load.send(target, Math.toIntExact(Math.ceilDiv((long) requests * percent, 100)));
  }
}
