package dev.keelson.api.etcd.lease;

import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.base.time.Time;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.lease.Lessor;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.model.Lease;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.LongConsumer;

/**
 * Proposes to revoke expired leases while this member leads. Only the {@link LeaseKeeper}'s loop uses it.
 *
 * <p>It sleeps until the first lease expires, so it does nothing on a member without leases or leadership. Before it
 * revokes a lease, it confirms with a majority that it still leads, because a former leader may have missed renewals.
 * The lessor reports a lease again if its revocation failed.
 */
final class Expiry {
  private static final long NEVER = Long.MAX_VALUE;

  private final Loop loop;
  private final Time time;
  private final Lessor lessor;
  private final ReplicatedLeases replicated;
  private final boolean checkpoints;
  private final WorkMetrics work;
  private final LongConsumer revocationFailed;
  private final Queue<Long> expired = new ArrayDeque<>();
  private Loop.Timer timer = Loop.Timer.NONE;
  private long timerNanos = NEVER;
  private long checkedNanos;
  private boolean checking;
  private int inFlight;
  private long term;

  Expiry(Loop loop, Time time, Lessor lessor, ReplicatedLeases replicated, boolean checkpoints, WorkMetrics work,
      LongConsumer revocationFailed) {
    this.loop = loop;
    this.time = time;
    this.lessor = lessor;
    this.replicated = replicated;
    this.checkpoints = checkpoints;
    this.work = work;
    this.revocationFailed = revocationFailed;
    this.checkedNanos = time.monotonicNanos() - Limits.EXPIRY_PAUSE.toNanos();
  }

  /** Records the term in which this member was elected. */
  void onElected(long elected) {
    term = elected;
  }

  /** Must be called when the lessor has changed: sets the timer for the first lease that expires. */
  void setTimer() {
    long dueNanos = dueNanos();
    if (dueNanos == NEVER || checking) {
      return;
    }
    long atNanos = Math.max(dueNanos, checkedNanos + Limits.EXPIRY_PAUSE.toNanos());
    if (atNanos < timerNanos) {
      timer.cancel();
      timerNanos = atNanos;
      timer = loop.after(Duration.ofNanos(Math.max(0, atNanos - time.monotonicNanos())), this::check);
    }
  }

  /** Called when this member loses leadership. */
  void stop() {
    timer.cancel();
    timerNanos = NEVER;
    expired.clear();
  }

  private long dueNanos() {
    if (!lessor.primary()) {
      return NEVER;
    }
    long endNanos = lessor.nextExpiryNanos().orElse(NEVER);
    return checkpoints ? Math.min(endNanos, lessor.nextCheckpointNanos().orElse(NEVER)) : endNanos;
  }

  private void check() {
    timerNanos = NEVER;
    long nowNanos = time.monotonicNanos();
    if (dueNanos() > nowNanos) {
      setTimer(); // renewed meanwhile
      return;
    }
    checkedNanos = nowNanos;
    checking = true;
    loop.deliver(replicated.confirmLeadership(), (_, failure) -> onConfirmation(failure == null));
  }

  private void onConfirmation(boolean leads) {
    checking = false;
    if (leads && lessor.primary()) {
      expired.addAll(lessor.takeExpired(time.monotonicNanos(), Limits.EXPIRIES_PER_CHECK_MAX));
      revoke();
      checkpoint();
    }
    setTimer();
  }

  private void revoke() {
    while (inFlight < Limits.REVOCATIONS_IN_FLIGHT_MAX && !expired.isEmpty()) {
      long id = expired.remove();
      if (lessor.remainingNanos(id, time.monotonicNanos()).orElse(1) > 0) {
        continue; // the lease was revoked, or granted again since
      }
      inFlight++;
      loop.deliver(replicated.propose(term, new Command.RevokeLease(id)), (reply, _) -> {
        inFlight--;
        if (reply instanceof Reply.Done) {
          work.leaseExpired();
        } else {
          revocationFailed.accept(id); // for example, during a CORRUPT alarm
        }
        revoke();
      });
    }
  }

  private void checkpoint() {
    if (checkpoints) {
      List<Lease> due = lessor.dueForCheckpoint(time.monotonicNanos(), Limits.CHECKPOINTS_PER_CHECK_MAX);
      if (!due.isEmpty()) {
        loop.deliver(replicated.propose(term, new Command.CheckpointLeases(due)), (_, failure) -> {
          if (failure != null) {
            lessor.checkpointsLost(due, time.monotonicNanos());
            setTimer();
          }
        });
      }
    }
  }
}
