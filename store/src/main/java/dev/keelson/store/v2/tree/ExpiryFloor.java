package dev.keelson.store.v2.tree;

/**
 * The earliest possible expiration, where a search for expired nodes starts. Without it, each search would scan the
 * tombstones that RocksDB keeps for the nodes removed before. It is only a hint, and not replicated. Only the applying
 * thread uses it.
 */
final class ExpiryFloor {
  private long nanos = Long.MIN_VALUE;

  long nanos() {
    return nanos;
  }

  void added(long expirationNanos) {
    nanos = Math.min(nanos, expirationNanos);
  }

  /** Records that all nodes expiring before {@code expirationNanos} are removed. */
  void swept(long expirationNanos) {
    nanos = Math.max(nanos, expirationNanos);
  }
}
