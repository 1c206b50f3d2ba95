package dev.keelson.api.etcd.call;

import dev.keelson.base.meter.Histogram;
import dev.keelson.raft.LeaderQueries;
import dev.keelson.raft.RaftStatus;
import dev.keelson.raft.ReplicaStats;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.WriteStats;
import dev.keelson.store.command.Applier;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.command.Reply;
import dev.keelson.store.command.Submission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** A cluster of one without a log: applies at once, and leads as long as the test says so. */
public final class SingleReplica extends ReplicaWithoutPeers {
  private static final long ID = 8;

  private final Applier applier;
  private final LeaderQueries queries;
  private final List<Command> proposed = new ArrayList<>();
  private final AtomicReference<Duration> lastGrace = new AtomicReference<>(Duration.ZERO);
  private long index;
  private boolean leads = true;

  public SingleReplica(Applier applier, LeaderQueries queries) {
    this.applier = applier;
    this.queries = queries;
  }

  public void leads(boolean does) {
    leads = does;
  }

  /** Everything that was proposed while it led. */
  public List<Command> proposed() {
    return proposed;
  }

  /** Of the last proposal or read. */
  public Duration lastGrace() {
    return lastGrace.get();
  }

  @Override
  public CompletableFuture<Reply> propose(Command command, Duration timeout, Duration grace) {
    lastGrace.set(grace);
    return whileLeading(() -> {
      proposed.add(command);
      var at = new LogPosition(1, index++);
      return CompletableFuture.completedFuture(applier.apply(at, List.of(new Submission(command, true))).getFirst());
    });
  }

  @Override
  public CompletableFuture<Reply> proposeInTerm(long term, Command command, Duration timeout) {
    return propose(command, timeout);
  }

  @Override
  public CompletableFuture<Void> readBarrier(Duration timeout, Duration grace) {
    lastGrace.set(grace);
    return whileLeading(() -> CompletableFuture.runAsync(() -> {}, Runnable::run));
  }

  @Override
  public CompletableFuture<byte[]> queryLeader(byte[] question, Duration timeout) {
    return whileLeading(() -> queries.respond(question));
  }

  @Override
  public RaftStatus status() {
    return new RaftStatus(3, leads ? ID : 0, leads, index, index);
  }

  @Override
  public ReplicaStats stats() {
    return new ReplicaStats(
        0, 0, 0, leads, 0, 0, new Histogram(List.of(), List.of(0L), 0), 0, 0, WriteStats.NONE);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(long memberId, Duration timeout) {
    return failed(ReplicationException.Kind.BAD_TRANSFEREE);
  }

  private <A> CompletableFuture<A> whileLeading(Supplier<CompletableFuture<A>> work) {
    return leads ? work.get() : failed(ReplicationException.Kind.NO_LEADER);
  }

  private static <A> CompletableFuture<A> failed(ReplicationException.Kind kind) {
    return CompletableFuture.failedFuture(new ReplicationException(kind, "as the test wants it"));
  }
}
