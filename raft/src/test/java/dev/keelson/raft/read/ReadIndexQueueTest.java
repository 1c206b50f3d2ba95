package dev.keelson.raft.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.NoListener;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.ReplicationException.Kind;
import dev.keelson.raft.TestLoop;
import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How long reads wait on a follower whose disk has stalled: its leader has committed more than it has applied. */
final class ReadIndexQueueTest {
  private static final long COMMITTED = 100;
  private static final Duration TIMEOUT = Duration.ofSeconds(7);
  private static final Duration GRACE = Duration.ofSeconds(25);

  private final AtomicLong now = new AtomicLong();
  private final TestLoop still = new TestLoop(now::get);
  private final AtomicReference<MemberRole> role = new AtomicReference<>(new MemberRole.Following(5, 2));
  private final Leadership leadership =
      new Leadership(still.loop(), now::get, role::get, _ -> true, new NoListener(), Duration.ofSeconds(1));
  private final AppliedIndex applied = new AppliedIndex();
  private final ReadIndexQueue reads = new ReadIndexQueue(still.loop(), now::get, leadership,
      () -> new CompletableFuture<>(), _ -> CompletableFuture.completedFuture(COMMITTED), applied);

  @BeforeEach
  void follow() throws Exception {
    still.run(() -> leadership.refresh(1));
  }

  @AfterEach
  void stop() {
    still.close();
  }

  @Test
  void a_read_with_grace_outlasts_a_stall_that_fails_other_reads() throws Exception {
    var plain = read(Duration.ZERO);
    var patient = read(GRACE);
    pass(Duration.ofSeconds(20));
    assertEquals(Kind.TIMED_OUT, failure(plain));
    assertFalse(patient.isDone());
    applied.advance(COMMITTED);
    still.run(reads::advanced);
    assertEquals(CompletableFuture.State.SUCCESS, patient.state());
  }

  @Test
  void the_grace_ends() throws Exception {
    var patient = read(GRACE);
    pass(TIMEOUT.plus(GRACE).minusMillis(1));
    assertFalse(patient.isDone());
    pass(Duration.ofMillis(1));
    assertEquals(Kind.TIMED_OUT, failure(patient));
  }

  @Test
  void a_member_without_a_leader_gives_no_grace() throws Exception {
    var patient = read(GRACE);
    become(new MemberRole.Leaderless(5));
    pass(TIMEOUT.minusMillis(1));
    assertFalse(patient.isDone());
    become(new MemberRole.Leaderless(6));
    pass(Duration.ofMillis(1));
    assertEquals(Kind.NO_LEADER, failure(patient));
  }

  @Test
  void an_overdue_read_outlasts_a_short_loss_of_the_leader() throws Exception {
    var patient = read(GRACE);
    pass(Duration.ofSeconds(14));
    become(new MemberRole.Leaderless(5));
    pass(Duration.ofSeconds(5));
    become(new MemberRole.Following(5, 2));
    applied.advance(COMMITTED);
    still.run(reads::advanced);
    assertEquals(CompletableFuture.State.SUCCESS, patient.state());
  }

  private void become(MemberRole next) throws InterruptedException {
    role.set(next);
    still.run(() -> leadership.refresh(1));
  }

  private CompletableFuture<Void> read(Duration grace) throws InterruptedException {
    var read = reads.barrier(TIMEOUT, grace);
    still.run(() -> { });
    return read;
  }

  private void pass(Duration time) throws InterruptedException {
    now.addAndGet(time.toNanos());
    still.run(reads::expireOverdue);
  }

  private static Kind failure(CompletableFuture<Void> read) {
    assertTrue(read.isCompletedExceptionally());
    return assertInstanceOf(ReplicationException.class, read.exceptionNow()).kind();
  }
}
