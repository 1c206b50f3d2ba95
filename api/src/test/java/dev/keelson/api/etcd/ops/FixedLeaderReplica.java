package dev.keelson.api.etcd.ops;

import dev.keelson.api.etcd.call.ReplicaWithoutPeers;
import dev.keelson.base.meter.Histogram;
import dev.keelson.raft.RaftStatus;
import dev.keelson.raft.ReplicaStats;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.WriteStats;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A replica that has a leader, or has none. */
final class FixedLeaderReplica extends ReplicaWithoutPeers {
  private final long leaderId;

  FixedLeaderReplica(long leaderId) {
    this.leaderId = leaderId;
  }

  @Override
  public CompletableFuture<Reply> propose(Command command, Duration timeout, Duration grace) {
    return noLeader();
  }

  @Override
  public CompletableFuture<Reply> proposeInTerm(long term, Command command, Duration timeout) {
    return noLeader();
  }

  @Override
  public CompletableFuture<Void> readBarrier(Duration timeout, Duration grace) {
    return leaderId == 0 ? noLeader() : CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<byte[]> queryLeader(byte[] question, Duration timeout) {
    return noLeader();
  }

  @Override
  public RaftStatus status() {
    return new RaftStatus(2, leaderId, leaderId != 0, 11, 10);
  }

  @Override
  public ReplicaStats stats() {
    var fsyncs = new Histogram(List.of(0.001, 0.002), List.of(4L, 2L, 0L), 0.0125);
    return new ReplicaStats(0, 0, 3, leaderId != 0, 0, 0, fsyncs, 0, 0, WriteStats.NONE);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(long memberId, Duration timeout) {
    return noLeader();
  }

  private static <A> CompletableFuture<A> noLeader() {
    return CompletableFuture.failedFuture(
        new ReplicationException(ReplicationException.Kind.TIMED_OUT, "no answer in time"));
  }
}
