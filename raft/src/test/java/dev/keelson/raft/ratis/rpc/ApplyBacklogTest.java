package dev.keelson.raft.ratis.rpc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.time.SystemTime;
import dev.keelson.raft.TestLoop;
import dev.keelson.raft.read.AppliedIndex;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ApplyBacklogTest {
  private static final long MOST = ApplyBacklog.BYTES_MAX;

  private final TestLoop loop = new TestLoop(SystemTime.CLOCK);
  private final AppliedIndex applied = new AppliedIndex();
  private final AtomicLong committed = new AtomicLong(100);
  private final ApplyBacklog backlog = new ApplyBacklog(loop.loop(), applied);

  @AfterEach
  void end() {
    loop.close();
  }

  @Test
  void entries_are_confirmed_when_earlier_ones_have_been_applied() throws InterruptedException {
    assertTrue(received(1, MOST).isDone());
    CompletableFuture<Void> space = received(2, 1);
    assertFalse(space.isDone());
    apply(1);
    assertTrue(space.isDone());
    assertTrue(received(3, MOST - 1).isDone());
  }

  @Test
  void entries_that_come_again_count_once() throws InterruptedException {
    assertTrue(received(1, MOST).isDone());
    assertTrue(received(1, MOST).isDone());
  }

  /** Otherwise a leader that needs this member for its majority would wait for a commit that waits for the leader. */
  @Test
  void entries_that_are_not_committed_are_confirmed_at_once() throws InterruptedException {
    committed.set(1);
    apply(1);
    assertTrue(received(2, 2 * MOST).isDone());
    committed.set(2);
    CompletableFuture<Void> space = received(3, 1);
    assertFalse(space.isDone());
    apply(2);
    assertTrue(space.isDone());
  }

  private CompletableFuture<Void> received(long last, long bytes) throws InterruptedException {
    var space = new CompletableFuture<CompletableFuture<Void>>();
    loop.run(() -> space.complete(backlog.received(last, bytes, committed::get)));
    return space.join();
  }

  private void apply(long index) throws InterruptedException {
    applied.advance(index);
    loop.run(backlog::advanced);
  }
}
