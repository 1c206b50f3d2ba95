package dev.keelson.serving.http.h2;

/**
 * Checks whether a client continues to send a message that it has started. Slow connections are fine, stalled ones are
 * not.
 */
public final class Pace {
  /** A tenth of the bandwidth of the slowest connections in practice. */
  private static final long BYTES_PER_SECOND_MIN = 1 << 10;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private long sinceNanos;
  private long bytes;

  /** From now on it counts. */
  public void begin(long nowNanos) {
    sinceNanos = nowNanos;
    bytes = 0;
  }

  public void came(int more) {
    bytes += more;
  }

  /**
   * Whether it started before that time and has received too little since. If not, the measurement starts again.
   *
   * @param scarce whether memory is too short for slow clients
   */
  public boolean isLate(long nowNanos, long beforeNanos, boolean scarce) {
    long tookNanos = nowNanos - sinceNanos;
    if (sinceNanos - beforeNanos >= 0) {
      return false;
    }
    if (scarce || bytes < (double) tookNanos / NANOS_PER_SECOND * BYTES_PER_SECOND_MIN) {
      return true;
    }
    begin(nowNanos);
    return false;
  }
}
