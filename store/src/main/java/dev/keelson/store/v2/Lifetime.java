package dev.keelson.store.v2;

/**
 * The expiration of a node, as shown at one moment.
 *
 * @param expirationNanos 0 = never
 * @param ttlSeconds the remaining time, rounded up; 0 or negative after the expiration
 */
public record Lifetime(long expirationNanos, long ttlSeconds) {
  public static final Lifetime PERMANENT = new Lifetime(0, 0);

  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  /** Returns the lifetime as seen at {@code nowNanos}. */
  public static Lifetime at(long nowNanos, long expirationNanos) {
    return expirationNanos == 0 ? PERMANENT
        : new Lifetime(expirationNanos, ceilSeconds(remainingNanos(nowNanos, expirationNanos)));
  }

  public boolean isPermanent() {
    return expirationNanos == 0;
  }

  /** Rounds up. For negative values that is towards zero, as Go divides. */
  private static long ceilSeconds(long nanos) {
    return nanos / NANOS_PER_SECOND + (nanos % NANOS_PER_SECOND > 0 ? 1 : 0);
  }

  /** Subtracts with saturation, like Go's {@code Time.Sub}. */
  private static long remainingNanos(long nowNanos, long expirationNanos) {
    long difference = expirationNanos - nowNanos;
    boolean overflow = ((expirationNanos ^ nowNanos) & (expirationNanos ^ difference)) < 0;
    return overflow ? (expirationNanos < 0 ? Long.MIN_VALUE : Long.MAX_VALUE) : difference;
  }
}
