package dev.keelson.setup.check;

import java.time.InstantSource;

/** The machine's clock, for comparing it with that of a server. */
final class SystemTime {
  static final InstantSource CLOCK = InstantSource.system();

  private SystemTime() {}
}
