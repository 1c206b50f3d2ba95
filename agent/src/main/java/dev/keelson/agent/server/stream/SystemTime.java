package dev.keelson.agent.server.stream;

/** The machine's monotonic clock. Nothing else in this package reads it. */
final class SystemTime {
  private SystemTime() {}

  static long nanos() {
    return System.nanoTime();
  }
}
