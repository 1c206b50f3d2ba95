package dev.keelson.bench.measure;

/** A workload that can send an exact number of requests, so that a faster server does not end up with more data. */
public interface CountedLoad extends Workload {
  Outcome send(Target target, int requests) throws InterruptedException;
}
