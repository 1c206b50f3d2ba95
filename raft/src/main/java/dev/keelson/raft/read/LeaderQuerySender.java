package dev.keelson.raft.read;

import dev.keelson.base.time.Time;
import dev.keelson.raft.LeaderQueries;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.ReplicationException.Kind;
import dev.keelson.raft.leadership.Deadline;
import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.store.loop.Inbox;
import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends queries to the current leader. Only the replica's loop calls it, except for {@link #submit}.
 *
 * <p>A query is sent again when its leader is lost or rejects it; queries are idempotent.
 */
public final class LeaderQuerySender {
  /** The most pending queries. They time out after seconds, so only an attack reaches this limit. */
  private static final int QUERIES_MAX = 20_000;

  private final Loop loop;
  private final Time time;
  private final Leadership leadership;
  private final ConfirmationRounds confirmationRounds;
  private final LeaderQueries queries;
  private final Target target;
  private final Inbox<Query> inbox;
  private final AtomicInteger count = new AtomicInteger();
  private final Set<Query> open = new LinkedHashSet<>();
  private boolean pausing;

  /** Calls another member's {@link LeaderQuerySender#respond}. */
  @FunctionalInterface
  public interface Target {
    CompletableFuture<byte[]> submit(long leaderId, byte[] query);
  }

  public LeaderQuerySender(Loop loop, Time time, Leadership leadership, ConfirmationRounds confirmationRounds,
      LeaderQueries queries, Target target) {
    this.loop = loop;
    this.time = time;
    this.leadership = leadership;
    this.confirmationRounds = confirmationRounds;
    this.queries = queries;
    this.target = target;
    this.inbox = new Inbox<>(loop, open::add, this::sendPending);
  }

  public CompletableFuture<byte[]> submit(byte[] bytes, Duration timeout) {
    if (count.incrementAndGet() > QUERIES_MAX) {
      count.decrementAndGet();
      return CompletableFuture.failedFuture(
          new ReplicationException(Kind.TOO_MANY_REQUESTS, "too many pending requests to the leader"));
    }
    Query query = new Query(bytes, Deadline.after(time.monotonicNanos(), timeout, Duration.ZERO));
    inbox.put(query);
    return query.response;
  }

  /** Handles a query from any member, after a majority has confirmed that this member leads. */
  public CompletableFuture<byte[]> respond(byte[] query) {
    loop.assertOwned();
    return confirmationRounds.confirm().thenCompose(_ -> queries.respond(query));
  }

  public void roleChanged() {
    loop.assertOwned();
    open.forEach(query -> query.attempt++); // ignores responses from the former leader
    open.forEach(query -> query.sent = false);
    sendPending();
  }

  /** Fails the queries whose deadline has passed. */
  public void expireOverdue() {
    loop.assertOwned();
    long now = time.monotonicNanos();
    long leaderlessNanos = leadership.leaderlessNanos(now);
    for (Query query : List.copyOf(open)) {
      if (query.deadline.hasPassed(now, leaderlessNanos)) {
        boolean leaderless = leadership.memberRole() instanceof MemberRole.Leaderless;
        fail(query, leaderless ? Kind.NO_LEADER : leadership.timeoutKind(query.deadline.startedNanos()));
      }
    }
  }

  public void stop() {
    loop.assertOwned();
    List.copyOf(open).forEach(query -> fail(query, Kind.STOPPED));
  }

  private void sendPending() {
    if (pausing) {
      return;
    }
    for (Query query : new ArrayList<>(open)) {
      if (!query.sent) {
        send(query);
      }
    }
  }

  private void send(Query query) {
    switch (leadership.memberRole()) {
      case MemberRole.Leading _ -> await(query, respond(query.bytes));
      case MemberRole.Following(long _, long leader) -> await(query, target.submit(leader, query.bytes));
      case MemberRole.Leaderless _ -> { } // it waits for a leader
    }
  }

  private void await(Query query, CompletableFuture<byte[]> response) {
    query.sent = true;
    int attempt = ++query.attempt;
    loop.deliver(response, (bytes, _) -> {
      if (attempt != query.attempt || !open.contains(query)) {
        return;
      }
      if (bytes != null) {
        close(query).response.complete(bytes);
      } else {
        query.sent = false;
        pause();
      }
    });
  }

  private void pause() {
    if (!pausing) {
      pausing = true;
      loop.after(Limits.RETRY_DELAY, () -> {
        pausing = false;
        sendPending();
      });
    }
  }

  private void fail(Query query, Kind kind) {
    close(query).response.completeExceptionally(new ReplicationException(kind,
        "timed out waiting for the leader's response"));
  }

  private Query close(Query query) {
    open.remove(query);
    count.decrementAndGet();
    return query;
  }

  private static final class Query {
    private final byte[] bytes;
    private final Deadline deadline;
    private final CompletableFuture<byte[]> response = new CompletableFuture<>();
    private int attempt;
    private boolean sent;

    private Query(byte[] bytes, Deadline deadline) {
      this.bytes = bytes;
      this.deadline = deadline;
    }
  }
}
