package dev.keelson.base.time;

import java.time.Instant;
import java.time.InstantSource;

/** The machine's clocks. Code that a test or a simulation must control takes one of the interfaces instead. */
public final class SystemTime implements Time, WallTime, InstantSource {
  public static final SystemTime CLOCK = new SystemTime();

  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private SystemTime() {}

  @Override
  public long monotonicNanos() {
    return System.nanoTime();
  }

  @Override
  public Instant instant() {
    return Instant.now();
  }

  @Override
  public long millis() {
    return System.currentTimeMillis();
  }

  @Override
  public long unixNanos() {
    Instant now = instant();
    return now.getEpochSecond() * NANOS_PER_SECOND + now.getNano();
  }
}
