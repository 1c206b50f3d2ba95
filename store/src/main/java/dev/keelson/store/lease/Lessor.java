package dev.keelson.store.lease;

import dev.keelson.store.model.Lease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Tracks when leases expire, on the leader only. Not thread-safe: only the loop of the API's {@code LeaseKeeper} calls
 * it.
 *
 * <p>All times are monotonic nanoseconds of one clock that the caller chooses.
 */
public final class Lessor {
  private static final long SECOND_NANOS = 1_000_000_000L;

  /** {@code checkpointed}: the replicated lease carries a remaining TTL, which a renewal makes wrong. */
  private record Running(long ttlSeconds, long endNanos, boolean checkpointed) {}

  private final Map<Long, Running> leases = new HashMap<>();

  /** When to report each lease as expired: at its expiry, or at the next retry after a report. */
  private final Deadlines expiries = new Deadlines();

  private final Deadlines checkpoints = new Deadlines();
  private boolean primary;

  /**
   * Becomes primary: every lease starts its (remaining) TTL again, later by {@code extensionNanos}. Where more than
   * {@code Limits.LEASE_EXPIRIES_PER_SECOND_MAX} would then expire within one second, the later ones are spread out.
   */
  public void promote(List<Lease> replicated, long nowNanos, long extensionNanos) {
    demote();
    primary = true;
    List<Lease> soonestFirst = replicated.stream().sorted(Comparator.comparingLong(Lessor::leftSeconds)).toList();
    long[] expiryNanos = soonestFirst.stream()
        .mapToLong(lease -> nowNanos + leftSeconds(lease) * SECOND_NANOS + extensionNanos)
        .toArray();
    long[] spread = ExpirySpread.delay(expiryNanos, Limits.LEASE_EXPIRIES_PER_SECOND_MAX);
    for (int i = 0; i < spread.length; i++) {
      Lease lease = soonestFirst.get(i);
      schedule(lease.id(), new Running(lease.ttlSeconds(), spread[i], lease.remainingSeconds() > 0), nowNanos);
    }
  }

  /** Stops being primary: forgets all times. */
  public void demote() {
    primary = false;
    leases.clear();
    expiries.clear();
    checkpoints.clear();
  }

  public boolean primary() {
    return primary;
  }

  public void granted(long id, long ttlSeconds, long nowNanos) {
    if (primary) {
      schedule(id, new Running(ttlSeconds, nowNanos + ttlSeconds * SECOND_NANOS, false), nowNanos);
    }
  }

  public void revoked(long id) {
    leases.remove(id);
    expiries.remove(id);
    checkpoints.remove(id);
  }

  /** Starts the full TTL again and returns it in seconds; empty for an unknown or already expired lease. */
  public OptionalLong renew(long id, long nowNanos) {
    Running lease = leases.get(id);
    if (lease == null || lease.endNanos <= nowNanos) {
      return OptionalLong.empty();
    }
    long endNanos = nowNanos + lease.ttlSeconds * SECOND_NANOS;
    schedule(id, new Running(lease.ttlSeconds, endNanos, lease.checkpointed), nowNanos);
    if (lease.checkpointed) {
      checkpoints.set(id, nowNanos); // the replicated remainder is too small now
    }
    return OptionalLong.of(lease.ttlSeconds);
  }

  /** Returns the remaining time, at least 0; empty for an unknown lease. */
  public OptionalLong remainingNanos(long id, long nowNanos) {
    Running lease = leases.get(id);
    return lease == null ? OptionalLong.empty() : OptionalLong.of(Math.max(0, lease.endNanos - nowNanos));
  }

  /** Returns up to {@code max} expired leases, earliest first. Each is returned again after the retry interval. */
  public List<Long> takeExpired(long nowNanos, int max) {
    List<Long> ids = take(expiries, nowNanos, max);
    ids.forEach(id -> expiries.set(id, nowNanos + Limits.EXPIRED_RETRY.toNanos()));
    return ids;
  }

  /** Returns the leases that are due for a checkpoint, with their remaining TTL; 0 stands for the full TTL. */
  public List<Lease> dueForCheckpoint(long nowNanos, int max) {
    var due = new ArrayList<Lease>();
    for (long id : take(checkpoints, nowNanos, max)) {
      Running lease = leases.get(id);
      if (lease != null && lease.endNanos > nowNanos) {
        due.add(checkpoint(id, lease, nowNanos));
      }
    }
    return due;
  }

  /** Schedules a retry of checkpoints that may not have reached the log. */
  public void checkpointsLost(List<Lease> lost, long nowNanos) {
    for (Lease lease : lost) {
      Running known = leases.get(lease.id());
      if (known != null) {
        leases.put(lease.id(), new Running(known.ttlSeconds, known.endNanos, true));
        checkpoints.set(lease.id(), nowNanos + Limits.EXPIRED_RETRY.toNanos());
      }
    }
  }

  /** Returns when {@link #takeExpired} will next have a result; empty while there are no leases. */
  public OptionalLong nextExpiryNanos() {
    return expiries.firstNanos();
  }

  /** Returns when the next checkpoint is due. */
  public OptionalLong nextCheckpointNanos() {
    return checkpoints.firstNanos();
  }

  private Lease checkpoint(long id, Running lease, long nowNanos) {
    long leftSeconds = Math.ceilDiv(lease.endNanos - nowNanos, SECOND_NANOS);
    long remainingSeconds = leftSeconds < lease.ttlSeconds ? leftSeconds : 0;
    schedule(id, new Running(lease.ttlSeconds, lease.endNanos, remainingSeconds > 0), nowNanos);
    return new Lease(id, lease.ttlSeconds, remainingSeconds);
  }

  private void schedule(long id, Running lease, long nowNanos) {
    leases.put(id, lease);
    expiries.set(id, lease.endNanos);
    if (lease.endNanos - nowNanos > Limits.CHECKPOINT_INTERVAL.toNanos()) {
      checkpoints.set(id, nowNanos + Limits.CHECKPOINT_INTERVAL.toNanos());
    } else {
      checkpoints.remove(id);
    }
  }

  private static List<Long> take(Deadlines deadlines, long nowNanos, int max) {
    var taken = new ArrayList<Long>();
    while (taken.size() < max) {
      OptionalLong due = deadlines.takeDue(nowNanos);
      if (due.isEmpty()) {
        break;
      }
      taken.add(due.getAsLong());
    }
    return taken;
  }

  private static long leftSeconds(Lease lease) {
    return lease.remainingSeconds() > 0 ? lease.remainingSeconds() : lease.ttlSeconds();
  }
}
