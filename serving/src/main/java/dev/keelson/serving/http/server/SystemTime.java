package dev.keelson.serving.http.server;

import java.time.InstantSource;

/** The machine's clock. Nothing else in this package reads it. */
final class SystemTime {
  static final InstantSource CLOCK = InstantSource.system();

  private SystemTime() {}
}
