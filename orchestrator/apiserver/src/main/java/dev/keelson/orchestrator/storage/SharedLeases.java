package dev.keelson.orchestrator.storage;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;

/**
 * Provides leases for objects that expire. As in kube-apiserver, objects that are created within a minute share one,
 * because a lease for each event would cost more than the event. Thread-safe. The lock is held while a lease is
 * granted, since other callers would need the same one.
 */
public final class SharedLeases {
  private record Lease(long id, Instant until, int keys) {
    boolean isReusable(Instant now) {
      return keys < Limits.LEASE_KEYS_MAX && now.isBefore(until);
    }
  }

  private final LongUnaryOperator grant;
  private final InstantSource time;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Long, Lease> newest = new HashMap<>();

  /** {@code grant} takes a TTL in seconds and returns the ID of a new lease; it may block. */
  public SharedLeases(LongUnaryOperator grant, InstantSource time) {
    this.grant = grant;
    this.time = time;
  }

  /** Returns a lease that lasts at least {@code ttlSeconds}, or 0 (no lease) if that is 0. */
  public long lease(long ttlSeconds) {
    if (ttlSeconds == 0) {
      return 0;
    }
    lock.lock();
    try {
      Instant now = time.instant();
      Lease known = newest.get(ttlSeconds);
      Lease lease = known != null && known.isReusable(now) ? known : grantNew(ttlSeconds, now);
      newest.put(ttlSeconds, new Lease(lease.id(), lease.until(), lease.keys() + 1));
      return lease.id();
    } finally {
      lock.unlock();
    }
  }

  private Lease grantNew(long ttlSeconds, Instant now) {
    long shared = Math.min(Limits.LEASE_SHARED_MAX.toSeconds(), ttlSeconds / Limits.LEASE_SHARED_DIVISOR);
    newest.values().removeIf(lease -> !now.isBefore(lease.until()));
    return new Lease(grant.applyAsLong(ttlSeconds + shared), now.plus(Duration.ofSeconds(shared)), 0);
  }
}
