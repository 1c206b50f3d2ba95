package dev.keelson.serving.http.h2;

/** Detects a client that stalls in the middle of a message. Only the connection's event loop uses it. */
public final class StallDetector {
  /** A tenth of the bandwidth of the slowest connections in practice. */
  private static final long BYTES_PER_SECOND_MIN = 1 << 10;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private long sinceNanos;
  private long bytes;

  public void begin(long nowNanos) {
    sinceNanos = nowNanos;
    bytes = 0;
  }

  public void received(int more) {
    bytes += more;
  }

  /**
   * Whether the measurement began before {@code beforeNanos} and too little has arrived since. A client that is fast
   * enough starts a new measurement.
   *
   * @param lowMemory whether the server is short of memory, which makes every rate too slow
   */
  public boolean isStalled(long nowNanos, long beforeNanos, boolean lowMemory) {
    long tookNanos = nowNanos - sinceNanos;
    if (sinceNanos - beforeNanos >= 0) {
      return false;
    }
    if (lowMemory || bytes < (double) tookNanos / NANOS_PER_SECOND * BYTES_PER_SECOND_MIN) {
      return true;
    }
    begin(nowNanos);
    return false;
  }
}
