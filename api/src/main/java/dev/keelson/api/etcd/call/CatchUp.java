package dev.keelson.api.etcd.call;

import dev.keelson.raft.RaftStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether this member's state is recent enough to decide on a request. Permissions, the quota and the list of
 * members are checked here, before a command enters the log, and a member cannot see by itself that it is behind. So it
 * relies on its state only for a second after a leader has confirmed it. Does nothing without requests. Thread-safe.
 */
public final class CatchUp {
  private static final long AGE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /** The time and term at which a read index was requested that this member has since applied. */
  private record Confirmation(long nanos, long term) {}

  private final Supplier<RaftStatus> raft;
  private final Supplier<CompletableFuture<?>> barrier;
  private final LongSupplier monotonicNanos;
  private final AtomicBoolean renewing = new AtomicBoolean();
  private volatile @Nullable Confirmation last;
  private volatile boolean hasData;

  /** @param barrier completes when this member has all that was acknowledged before the call */
  public CatchUp(Supplier<RaftStatus> raft, Supplier<CompletableFuture<?>> barrier, LongSupplier monotonicNanos) {
    this.raft = raft;
    this.barrier = barrier;
    this.monotonicNanos = monotonicNanos;
  }

  /** Records that this member has applied its own publish entry, in this run or an earlier one. */
  public void published() {
    hasData = true;
  }

  /** Whether this member has ever caught up. That is sufficient for serializable reads. */
  public boolean hasData() {
    return hasData;
  }

  /** Whether the confirmation is recent. Renews it early, so a steady load never waits. A leader waits once a term. */
  public boolean isCurrent() {
    Confirmation known = last;
    if (known == null) {
      return false;
    }
    long now = monotonicNanos.getAsLong();
    if (now - known.nanos < AGE_NANOS_MAX / 2) {
      return true;
    }
    RaftStatus status = raft.get();
    if (now - known.nanos > AGE_NANOS_MAX && !(status.leads() && status.term() == known.term)) {
      return false;
    }
    if (renewing.compareAndSet(false, true)) {
      var _ = confirm().whenComplete((_, _) -> renewing.set(false));
    }
    return true;
  }

  /** Catches up with the leader. Fails like a linearizable read. */
  public CompletableFuture<Void> confirm() {
    var requested = new Confirmation(monotonicNanos.getAsLong(), raft.get().term());
    return barrier.get().thenRun(() -> {
      hasData = true;
      last = requested;
    });
  }

  /**
   * Returns a check for a watch, which starts without a leader but later delivers events that this member lacks now.
   *
   * @param version a number that changes with users and roles
   * @return whether users or roles changed before this member caught up, in which case the watch must end
   */
  public BooleanSupplier outdated(LongSupplier version) {
    if (isCurrent()) {
      return () -> false;
    }
    long admitted = version.getAsLong();
    var confirmed = confirm().handle((_, failure) -> failure == null && version.getAsLong() == admitted);
    return () -> version.getAsLong() != admitted && !confirmed.getNow(false);
  }
}
