package dev.keelson.setup.certs;

import java.time.Clock;
import java.time.InstantSource;

/** The machine's clock. */
final class SystemTime {
  static final InstantSource CLOCK = Clock.systemUTC();

  private SystemTime() {}
}
