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
 * send, as after a checkpoint, sends faster than a follower applies. So entries are confirmed later while there is too
 * much, and the leader, which sends only so many before the first is answered, waits.
 *
 * <p>Loop-owned, except for {@link #advanced}.
 */
public final class ApplyBacklog {
  /** A few of the largest requests; those that the leader has under way come on top. */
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
   * Entries were received.
   *
   * @param last the index of the last one
   * @param commit how far this member knows the log to be committed
   * @return completes when they may be confirmed
   */
  CompletableFuture<Void> received(long last, long size, LongSupplier commit) {
    loop.assertOwned();
    committed = commit;
    if (unapplied.isEmpty() || last > unapplied.getLast().last()) { // otherwise they came again
      unapplied.add(new Received(last, size));
      bytes += size;
    }
    if (space.isDone() && isFull()) {
      space = new CompletableFuture<>();
      awaited.set(true);
      review(); // it may have advanced before that
    }
    return space;
  }

  /** More has been applied. Any thread. */
  public void advanced() {
    if (awaited.get()) {
      loop.post(this::review);
    }
  }

  private void review() {
    if (!isFull()) {
      awaited.set(false);
      space.complete(null);
    }
  }

  /** While nothing is left to be applied, only a confirmation can bring more: the leader commits by it. */
  private boolean isFull() {
    while (!unapplied.isEmpty() && unapplied.getFirst().last() <= applied.index()) {
      bytes -= unapplied.remove().bytes();
    }
    return bytes > BYTES_MAX && applied.index() < committed.getAsLong();
  }
}
