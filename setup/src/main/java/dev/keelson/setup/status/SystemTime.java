package dev.keelson.setup.status;

import java.time.Clock;
import java.time.InstantSource;

/** The machine's clock, for status, remove and reset. */
public final class SystemTime {
  public static final InstantSource CLOCK = Clock.systemUTC();

  private SystemTime() {}
}
