package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.read.AppliedIndex;
import dev.keelson.store.loop.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Limits what a follower has received and not yet applied. Ratis keeps all of it in memory, and a leader with much to
 * send, as after a checkpoint, sends faster than a follower applies. So the follower delays its confirmations while the
 * backlog is full. That stops the leader, which limits its unconfirmed requests.
 *
 * <p>Only the replica's loop calls it, except for {@link #advanced}.
 */
public final class ApplyBacklog {
  /** The size of a few of the largest requests. Requests in flight can exceed it. */
  static final long BYTES_MAX = 16L << 20;

  private final Loop loop;
  private final AppliedIndex applied;
  private final Deque<Received> unapplied = new ArrayDeque<>();
  private final AtomicBoolean awaited = new AtomicBoolean();
  private long bytes;
  private LongSupplier committed = () -> -1;
  private CompletableFuture<Void> space = CompletableFuture.completedFuture(null);

  private record Received(long last, long bytes) {}

  public ApplyBacklog(Loop loop, AppliedIndex applied) {
    this.loop = loop;
    this.applied = applied;
  }

  /**
   * Adds received entries to the backlog.
   *
   * @param last the index of the last one
   * @param commit how far this member knows the log to be committed
   * @return completes when they may be confirmed
   */
  CompletableFuture<Void> received(long last, long size, LongSupplier commit) {
    loop.assertOwned();
    committed = commit;
    if (unapplied.isEmpty() || last > unapplied.getLast().last()) { // otherwise they are duplicates
      unapplied.add(new Received(last, size));
      bytes += size;
    }
    if (space.isDone() && isFull()) {
      space = new CompletableFuture<>();
      awaited.set(true);
      recheck(); // the applied index may have advanced before the flag was set
    }
    return space;
  }

  /** Rechecks a full backlog after the applied index has advanced. */
  public void advanced() {
    if (awaited.get()) {
      loop.post(this::recheck);
    }
  }

  private void recheck() {
    if (!isFull()) {
      awaited.set(false);
      space.complete(null);
    }
  }

  /** Never full while no committed entry waits, because the leader may need a confirmation to commit more. */
  private boolean isFull() {
    while (!unapplied.isEmpty() && unapplied.getFirst().last() <= applied.index()) {
      bytes -= unapplied.remove().bytes();
    }
    return bytes > BYTES_MAX && applied.index() < committed.getAsLong();
  }
}
