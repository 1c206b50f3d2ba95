package dev.keelson.raft.ratis;

import dev.keelson.base.time.Time;
import dev.keelson.raft.RaftStatus;
import dev.keelson.raft.leadership.Fitness;
import dev.keelson.raft.leadership.LeaderTransfer;
import dev.keelson.raft.leadership.StepAside;
import dev.keelson.raft.membership.Configuration;
import dev.keelson.raft.membership.MembershipReconciler;
import dev.keelson.raft.wire.Method;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Carries out configuration changes and leadership transfers through Ratis. Thread-safe. */
final class GroupControl implements MembershipReconciler.Group, LeaderTransfer.Group, StepAside.Group {
  private final ReplicaParts parts;
  private final Time time;
  private final Duration electionTimeout;

  GroupControl(ReplicaParts parts, Time time, Duration electionTimeout) {
    this.parts = parts;
    this.time = time;
    this.electionTimeout = electionTimeout;
  }

  Duration electionTimeout() {
    return electionTimeout;
  }

  @Override
  public CompletableFuture<Void> configure(Configuration next) {
    return parts.node.configure(next);
  }

  @Override
  public CompletableFuture<Void> handOver(Set<Long> voters) {
    return handOver(voters, electionTimeout);
  }

  /** Transfers leadership to one of these voters. Fails at once if none has responded recently. */
  CompletableFuture<Void> handOver(Set<Long> voters, Duration timeout) {
    Set<Long> successors = parts.transport.appenders.responded(voters, electionTimeout);
    return successors.isEmpty()
        ? CompletableFuture.failedFuture(new IllegalStateException("no other member has responded recently"))
        : transferTo(successors, timeout);
  }

  CompletableFuture<Void> transferTo(Set<Long> voters, Duration timeout) {
    return new LeaderTransfer(parts.transport.loop, time, this, electionTimeout).toOneOf(voters, timeout);
  }

  @Override
  public RaftStatus status() {
    return parts.node.status(parts.applied.index());
  }

  @Override
  public Set<Long> voters() {
    return parts.node.configuration().voters();
  }

  @Override
  public CompletableFuture<Fitness> fitness(long memberId) {
    return parts.transport.links.call(memberId, Method.PROBE, Fitness.UNKNOWN.toBytes()).thenApply(Fitness::of);
  }

  @Override
  public OptionalLong matchIndex(long memberId) {
    return parts.transport.appenders.matchIndex(memberId);
  }

  @Override
  public CompletableFuture<?> ping(long memberId) {
    return parts.transport.links.call(memberId, Method.PROBE, new byte[0]);
  }

  @Override
  public CompletableFuture<Void> transfer(long memberId, Duration timeout) {
    return parts.node.transferLeadership(memberId, timeout);
  }
}
