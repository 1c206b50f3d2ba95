package dev.keelson.api.etcd.lease;

import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.base.time.Time;
import dev.keelson.raft.ReplicationException;
import dev.keelson.store.lease.Lessor;
import dev.keelson.store.loop.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Handles renewals and TTL queries on the leader. Only the {@link LeaseKeeper}'s loop uses it.
 *
 * <p>Before it answers that a lease is unknown, this member applies everything that any member has acknowledged:
 * another member may just have granted it. A lease that has expired but is not revoked yet cannot be renewed; the
 * answer is delayed until it is revoked.
 */
final class LeaseQueries {
  private static final long SECOND_NANOS = 1_000_000_000L;
  private static final long NOT_RENEWED = 0;
  private static final long UNKNOWN = -1;

  private final Loop loop;
  private final Time time;
  private final Lessor lessor;
  private final ReplicatedLeases replicated;
  private final WorkMetrics work;

  /** Queries that wait for the revocation of an expired lease. */
  private final Map<Long, List<CompletableFuture<byte[]>>> awaitingRevocation = new HashMap<>();

  LeaseQueries(Loop loop, Time time, Lessor lessor, ReplicatedLeases replicated, WorkMetrics work) {
    this.loop = loop;
    this.time = time;
    this.lessor = lessor;
    this.replicated = replicated;
    this.work = work;
  }

  void handle(LeaseQuery query, CompletableFuture<byte[]> response) {
    if (!lessor.primary()) {
      refuse(response);
    } else if (lessor.remainingNanos(query.id(), time.monotonicNanos()).isPresent()) {
      respondForKnownLease(query, response);
    } else {
      loop.deliver(replicated.confirmLeadership(),
          (_, failure) -> respondAfterBarrier(query, failure == null, response));
    }
  }

  void revoked(long id) {
    List<CompletableFuture<byte[]>> waiting = awaitingRevocation.remove(id);
    if (waiting != null) {
      waiting.forEach(response -> response.complete(LeaseQuery.encodeResponse(NOT_RENEWED)));
    }
  }

  /** Fails the renewals that wait for this lease's revocation, so their clients can retry. */
  void revocationFailed(long id) {
    List<CompletableFuture<byte[]>> waiting = awaitingRevocation.remove(id);
    if (waiting != null) {
      waiting.forEach(LeaseQueries::refuse);
    }
  }

  /** This member is no longer the leader: waiting clients must query the new one. */
  void stop() {
    awaitingRevocation.values().forEach(waiting -> waiting.forEach(LeaseQueries::refuse));
    awaitingRevocation.clear();
  }

  private void respondAfterBarrier(LeaseQuery query, boolean leads, CompletableFuture<byte[]> response) {
    if (!leads || !lessor.primary()) {
      refuse(response);
    } else if (lessor.remainingNanos(query.id(), time.monotonicNanos()).isPresent()) {
      respondForKnownLease(query, response);
    } else {
      response.complete(LeaseQuery.encodeResponse(switch (query) {
        case LeaseQuery.Renew _ -> NOT_RENEWED;
        case LeaseQuery.Remaining _ -> UNKNOWN;
      }));
    }
  }

  private void respondForKnownLease(LeaseQuery query, CompletableFuture<byte[]> response) {
    long nowNanos = time.monotonicNanos();
    switch (query) {
      case LeaseQuery.Remaining(var id) -> {
        long leftNanos = lessor.remainingNanos(id, nowNanos).orElse(0);
        response.complete(LeaseQuery.encodeResponse(leftNanos / SECOND_NANOS));
      }
      case LeaseQuery.Renew(var id) -> {
        OptionalLong ttlSeconds = lessor.renew(id, nowNanos);
        if (ttlSeconds.isPresent()) {
          work.leaseRenewed();
          response.complete(LeaseQuery.encodeResponse(ttlSeconds.getAsLong()));
        } else {
          awaitingRevocation.computeIfAbsent(id, _ -> new ArrayList<>()).add(response);
        }
      }
    }
  }

  static void refuse(CompletableFuture<byte[]> response) {
    response.completeExceptionally(new ReplicationException(
        ReplicationException.Kind.LEADER_CHANGED, "this member is not the leader and does not track lease expiry"));
  }
}
