package dev.keelson.store.lease;

import java.util.Arrays;

/** Spreads expiry times so that not too many leases expire in the same second. */
final class ExpirySpread {
  private static final long SECOND_NANOS = 1_000_000_000L;

  private ExpirySpread() {}

  /** Delays times until each is at least a second after the one that is {@code perSecondMax} places before it. */
  static long[] delay(long[] sortedNanos, int perSecondMax) {
    long[] spread = Arrays.copyOf(sortedNanos, sortedNanos.length);
    for (int i = perSecondMax; i < spread.length; i++) {
      spread[i] = Math.max(spread[i], spread[i - perSecondMax] + SECOND_NANOS);
    }
    return spread;
  }
}
