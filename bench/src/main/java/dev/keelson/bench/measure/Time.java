package dev.keelson.bench.measure;

import java.time.Duration;

/** The clock. */
public interface Time {
  /** Only differences mean something. */
  long nanos();

  default double secondsSince(long nanos) {
    return (nanos() - nanos) / 1e9;
  }

  void pause(Duration duration) throws InterruptedException;
}
