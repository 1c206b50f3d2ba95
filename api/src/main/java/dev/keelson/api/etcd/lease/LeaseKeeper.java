package dev.keelson.api.etcd.lease;

import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.base.time.Time;
import dev.keelson.raft.LeaderQueries;
import dev.keelson.raft.LeadershipListener;
import dev.keelson.raft.Replica;
import dev.keelson.store.CommitListener;
import dev.keelson.store.Store;
import dev.keelson.store.lease.Lessor;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.model.Lease;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Tracks the expiry times of leases while this member leads: it follows leases in the store and changes of leadership,
 * answers queries of other members, and proposes to revoke expired leases. All methods return immediately; any thread
 * may call them. State is owned by the loop.
 */
public final class LeaseKeeper implements CommitListener, LeadershipListener, LeaderQueries {
  /** The types of leader queries that it handles. */
  public static final Set<Byte> KINDS = Set.of(LeaseQuery.RENEW, LeaseQuery.REMAINING);

  private final Loop loop;
  private final Time time;
  private final LeaseSettings settings;
  private final ReplicatedLeases replicated;
  private final Lessor lessor = new Lessor();
  private final Expiry expiry;
  private final LeaseQueries leaseQueries;
  private boolean started;
  private boolean elected;

  /** @param time the clock by which {@code loop} runs */
  public LeaseKeeper(Loop loop, Time time, LeaseSettings settings, Store store, Replica replica, WorkMetrics work) {
    this.loop = loop;
    this.time = time;
    this.settings = settings;
    this.replicated = new ReplicatedLeases(store, replica, settings.requestTimeout());
    this.leaseQueries = new LeaseQueries(loop, time, lessor, replicated, work);
    this.expiry =
        new Expiry(loop, time, lessor, replicated, settings.checkpoints(), work, leaseQueries::revocationFailed);
  }

  /** Enables expiry. Must be called after any import of etcd's data. */
  public void start() {
    loop.post(() -> {
      started = true;
      promoteWhenReady();
    });
  }

  @Override
  public void elected(long term) {
    loop.post(() -> {
      elected = true;
      expiry.onElected(term);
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
      expiry.setTimer();
    });
  }

  @Override
  public void leaseRevoked(long id) {
    loop.post(() -> {
      lessor.revoked(id);
      leaseQueries.revoked(id);
    });
  }

  /** Sorts the leases by remaining TTL on the leader. Other members return them unchanged. */
  CompletableFuture<List<Lease>> sortByRemainingTtl(List<Lease> leases) {
    var sorted = new CompletableFuture<List<Lease>>();
    loop.post(() -> {
      long now = time.monotonicNanos();
      sorted.complete(!lessor.primary() ? leases : leases.stream()
          .sorted(Comparator.comparingLong(lease -> lessor.remainingNanos(lease.id(), now).orElse(0))).toList());
    });
    return sorted;
  }

  @Override
  public CompletableFuture<byte[]> respond(byte[] encoded) {
    LeaseQuery query;
    try {
      query = LeaseQuery.decode(encoded);
    } catch (IllegalArgumentException unknown) {
      return CompletableFuture.failedFuture(unknown);
    }
    var response = new CompletableFuture<byte[]>();
    loop.post(() -> {
      leaseQueries.handle(query, response);
      expiry.setTimer(); // a renewal can make a checkpoint due
    });
    return response;
  }

  @Override
  public void replaced(long revision, long compactedTo) {}

  private void promoteWhenReady() {
    if (elected && started) {
      lessor.promote(replicated.all(), time.monotonicNanos(), settings.electionTimeout().toNanos());
      expiry.setTimer();
    }
  }
}
