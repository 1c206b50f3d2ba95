package dev.keelson.setup.install;

import java.time.InstantSource;

/** The machine's clocks. Nothing else in this package reads them. */
final class SystemTime {
  static final InstantSource CLOCK = InstantSource.system();

  private SystemTime() {}

  static long nanos() {
    return System.nanoTime();
  }
}
