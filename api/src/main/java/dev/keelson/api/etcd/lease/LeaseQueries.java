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
  private final Map<Long, List<CompletableFuture<byte[]>>> untilRevoked = new HashMap<>();

  LeaseQueries(Loop loop, Time time, Lessor lessor, ReplicatedLeases replicated, WorkMetrics work) {
    this.loop = loop;
    this.time = time;
    this.lessor = lessor;
    this.replicated = replicated;
    this.work = work;
  }

  void ask(LeaseQuestion question, CompletableFuture<byte[]> answer) {
    if (!lessor.primary()) {
      refuse(answer);
    } else if (lessor.remainingNanos(question.id(), time.monotonicNanos()).isPresent()) {
      answerKnown(question, answer);
    } else {
      loop.deliver(replicated.confirm(), (_, failure) -> answerLater(question, failure == null, answer));
    }
  }

  void revoked(long id) {
    List<CompletableFuture<byte[]>> waiting = untilRevoked.remove(id);
    if (waiting != null) {
      waiting.forEach(answer -> answer.complete(LeaseQuestion.answer(NOT_RENEWED)));
    }
  }

  /** Fails the renewals that wait for this lease's revocation, so their clients can retry. */
  void revocationFailed(long id) {
    List<CompletableFuture<byte[]>> waiting = untilRevoked.remove(id);
    if (waiting != null) {
      waiting.forEach(LeaseQueries::refuse);
    }
  }

  /** This member is no longer the leader: waiting clients must query the new one. */
  void stop() {
    untilRevoked.values().forEach(waiting -> waiting.forEach(LeaseQueries::refuse));
    untilRevoked.clear();
  }

  private void answerLater(LeaseQuestion question, boolean leads, CompletableFuture<byte[]> answer) {
    if (!leads || !lessor.primary()) {
      refuse(answer);
    } else if (lessor.remainingNanos(question.id(), time.monotonicNanos()).isPresent()) {
      answerKnown(question, answer);
    } else {
      answer.complete(LeaseQuestion.answer(switch (question) {
        case LeaseQuestion.Renew _ -> NOT_RENEWED;
        case LeaseQuestion.Remaining _ -> UNKNOWN;
      }));
    }
  }

  private void answerKnown(LeaseQuestion question, CompletableFuture<byte[]> answer) {
    long nowNanos = time.monotonicNanos();
    switch (question) {
      case LeaseQuestion.Remaining(var id) -> {
        long leftNanos = lessor.remainingNanos(id, nowNanos).orElse(0);
        answer.complete(LeaseQuestion.answer(leftNanos / SECOND_NANOS));
      }
      case LeaseQuestion.Renew(var id) -> {
        OptionalLong ttlSeconds = lessor.renew(id, nowNanos);
        if (ttlSeconds.isPresent()) {
          work.leaseRenewed();
          answer.complete(LeaseQuestion.answer(ttlSeconds.getAsLong()));
        } else {
          untilRevoked.computeIfAbsent(id, _ -> new ArrayList<>()).add(answer);
        }
      }
    }
  }

  static void refuse(CompletableFuture<byte[]> answer) {
    answer.completeExceptionally(new ReplicationException(
        ReplicationException.Kind.LEADER_CHANGED, "this member is not the leader and does not track lease expiry"));
  }
}
