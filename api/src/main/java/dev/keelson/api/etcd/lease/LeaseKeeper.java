package dev.keelson.api.etcd.lease;

import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.raft.LeaderQueries;
import dev.keelson.raft.LeadershipListener;
import dev.keelson.raft.Replica;
import dev.keelson.store.CommitListener;
import dev.keelson.store.lease.Lessor;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.loop.Time;
import dev.keelson.store.model.Lease;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Tracks the expiry times of leases while this member leads: it follows leases in the store and changes of leadership,
 * answers other members, and proposes to revoke expired leases. All methods return immediately; any thread may call
 * them. State is owned by the loop.
 */
public final class LeaseKeeper implements CommitListener, LeadershipListener, LeaderQueries {
  private final Loop loop;
  private final Time time;
  private final LeaseSettings settings;
  private final Lessor lessor = new Lessor();
  private final Expiry expiry;
  private final LeaseQueries leaseQueries;
  private Optional<LeaseDependencies> ground = Optional.empty();
  private boolean elected;

  /**
   * A keeper that waits for {@link #start}.
   *
   * @param time the clock by which {@code loop} runs
   */
  public LeaseKeeper(Loop loop, Time time, LeaseSettings settings, WorkMetrics work) {
    this.loop = loop;
    this.time = time;
    this.settings = settings;
    this.leaseQueries = new LeaseQueries(loop, time, lessor, work);
    this.expiry = new Expiry(loop, time, lessor, settings.checkpoints(), work, leaseQueries::keptOn);
  }

  /**
   * Must be called once, when store and replica run; earlier notifications are then processed.
   *
   * @param leases the current replicated leases; may block, called by the loop
   */
  public void start(Supplier<List<Lease>> leases, Replica replica) {
    loop.post(() -> {
      ground = Optional.of(new LeaseDependencies(leases, replica, settings.requestTimeout()));
      promoteWhenReady();
    });
  }

  @Override
  public void elected(long term) {
    loop.post(() -> {
      elected = true;
      expiry.begin(term);
      promoteWhenReady();
    });
  }

  @Override
  public void leadershipLost() {
    loop.post(() -> {
      elected = false;
      lessor.demote();
      expiry.stop();
      leaseQueries.stop();
    });
  }

  @Override
  public void leaseGranted(long id, long ttlSeconds) {
    loop.post(() -> {
      lessor.granted(id, ttlSeconds, time.monotonicNanos());
      ground.ifPresent(expiry::setTimer);
    });
  }

  @Override
  public void leaseRevoked(long id) {
    loop.post(() -> {
      lessor.revoked(id);
      leaseQueries.revoked(id);
    });
  }

  /** Sorted by what is left of them, where this member knows: as long as it leads. */
  CompletableFuture<List<Lease>> inOrder(List<Lease> leases) {
    var sorted = new CompletableFuture<List<Lease>>();
    loop.post(() -> {
      long now = time.monotonicNanos();
      sorted.complete(!lessor.primary() ? leases : leases.stream()
          .sorted(Comparator.comparingLong(lease -> lessor.remainingNanos(lease.id(), now).orElse(0))).toList());
    });
    return sorted;
  }

  @Override
  public CompletableFuture<byte[]> answer(byte[] question) {
    LeaseQuestion asked;
    try {
      asked = LeaseQuestion.decode(question);
    } catch (IllegalArgumentException unknown) {
      return CompletableFuture.failedFuture(unknown);
    }
    var answer = new CompletableFuture<byte[]>();
    loop.post(() -> ground.ifPresentOrElse(known -> ask(asked, known, answer), () -> LeaseQueries.refuse(answer)));
    return answer;
  }

  @Override
  public void replaced(long revision, long compactedTo) {}

  private void ask(LeaseQuestion question, LeaseDependencies known, CompletableFuture<byte[]> answer) {
    leaseQueries.ask(question, known, answer);
    expiry.setTimer(known); // a renewal can make a checkpoint due
  }

  private void promoteWhenReady() {
    if (elected && ground.isPresent()) {
      LeaseDependencies known = ground.get();
      lessor.promote(known.leases().get(), time.monotonicNanos(), settings.electionTimeout().toNanos());
      expiry.setTimer(known);
    }
  }
}
