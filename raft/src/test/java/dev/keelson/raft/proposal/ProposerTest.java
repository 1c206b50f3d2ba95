package dev.keelson.raft.proposal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.time.SystemTime;
import dev.keelson.raft.NoListener;
import dev.keelson.raft.TestLoop;
import dev.keelson.raft.leadership.Deadline;
import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.store.command.Reply;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a follower may hand a proposal over again, and when it must not. Member 1 follows member 2. */
final class ProposerTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final TestLoop still = new TestLoop(SystemTime.CLOCK);
  private final AtomicReference<MemberRole> truth = new AtomicReference<>(new MemberRole.Following(5, 2));
  private final Leadership leadership =
      new Leadership(still.loop(), SystemTime.CLOCK, truth::get, _ -> true, new NoListener(), Duration.ofSeconds(1));
  private final PendingProposals book = new PendingProposals(new SplittableRandom(1), SystemTime.CLOCK);
  private final List<Sent> sent = new CopyOnWriteArrayList<>();
  private final Proposer proposer =
      new Proposer(still.loop(), SystemTime.CLOCK, book, leadership, this::forward, 1);

  private record Sent(Chunk chunk, CompletableFuture<Chunk.Result> answer) {}

  @BeforeEach
  void follow() throws Exception {
    leadership.addListener(_ -> proposer.sendPending());
    still.run(() -> leadership.refresh(1));
  }

  @AfterEach
  void stop() {
    still.close();
  }

  @Test
  void a_lone_proposal_goes_at_once_bound_to_the_leaders_term() throws Exception {
    CompletableFuture<Reply> _ = propose();
    assertEquals(1, sent.size());
    assertEquals(5, sent.getFirst().chunk.term());
    assertEquals(1, sent.getFirst().chunk.count());
  }

  @Test
  void beside_a_chunk_under_way_only_one_that_is_as_large_goes() throws Exception {
    for (int i = 0; i < 5; i++) {
      CompletableFuture<Reply> _ = propose();
    }
    still.run(() -> sent.get(0).answer.complete(Chunk.Result.APPENDED));
    still.run(() -> sent.get(1).answer.complete(Chunk.Result.APPENDED));
    CompletableFuture<Reply> _ = propose();
    CompletableFuture<Reply> _ = propose();
    assertEquals(List.of(1, 1, 3), sent.stream().map(each -> each.chunk.count()).toList());
    CompletableFuture<Reply> _ = propose();
    assertEquals(List.of(1, 1, 3, 3), sent.stream().map(each -> each.chunk.count()).toList());
  }

  @Test
  void a_refused_proposal_goes_again() throws Exception {
    CompletableFuture<Reply> _ = propose();
    still.run(() -> sent.getFirst().answer.complete(Chunk.Result.REFUSED));
    retried();
    assertEquals(2, sent.size());
  }

  @Test
  void a_chunk_whose_answer_got_lost_goes_again_under_its_number() throws Exception {
    CompletableFuture<Reply> _ = propose();
    still.run(() -> sent.getFirst().answer.completeExceptionally(new IllegalStateException("lost")));
    retried();
    assertEquals(2, sent.size());
    assertEquals(sent.get(0).chunk.number(), sent.get(1).chunk.number());
  }

  @Test
  void after_a_lost_answer_a_refusal_is_not_believed_and_nothing_new_goes() throws Exception {
    CompletableFuture<Reply> _ = propose();
    still.run(() -> sent.get(0).answer.completeExceptionally(new IllegalStateException("lost")));
    retried();
    still.run(() -> sent.get(1).answer.complete(Chunk.Result.REFUSED));
    CompletableFuture<Reply> _ = propose();
    retried();
    assertEquals(sent.get(0).chunk.number(), sent.get(2).chunk.number());
    still.run(() -> sent.get(2).answer.complete(Chunk.Result.APPENDED));
    assertEquals(4, sent.size());
    assertFalse(sent.get(3).chunk.number() == sent.get(0).chunk.number());
  }

  @Test
  void an_appended_proposal_goes_again_only_when_a_later_term_is_applied_without_it() throws Exception {
    CompletableFuture<Reply> _ = propose();
    still.run(() -> sent.getFirst().answer.complete(Chunk.Result.APPENDED));
    still.run(() -> proposer.termApplied(5));
    assertEquals(1, sent.size());
    truth.set(new MemberRole.Following(6, 3));
    still.run(() -> leadership.refresh(1));
    assertEquals(1, sent.size());
    still.run(() -> proposer.termApplied(6));
    assertEquals(2, sent.size());
    assertEquals(6, sent.getLast().chunk.term());
  }

  @Test
  void a_refusal_that_comes_after_the_next_leader_has_the_proposal_sends_no_second_copy() throws Exception {
    CompletableFuture<Reply> _ = propose();
    truth.set(new MemberRole.Following(6, 3));
    still.run(() -> leadership.refresh(1));
    still.run(() -> proposer.termApplied(6));
    assertEquals(2, sent.size());
    still.run(() -> sent.getFirst().answer.complete(Chunk.Result.REFUSED));
    retried();
    assertEquals(2, sent.size());
  }

  @Test
  void a_proposal_that_a_checkpoint_may_contain_is_not_repeated() throws Exception {
    CompletableFuture<Reply> reply = propose();
    still.run(() -> sent.getFirst().answer.complete(Chunk.Result.APPENDED));
    still.run(proposer::stateReplaced);
    still.run(() -> proposer.termApplied(9));
    assertTrue(reply.isCompletedExceptionally());
    assertEquals(1, sent.size());
  }

  /** A leader proposed the end of a lease, and lost its place; whoever leads now may have renewed the lease. */
  @Test
  void what_only_the_leader_of_one_term_may_decide_never_reaches_the_next() throws Exception {
    CompletableFuture<Reply> late = proposer.propose(new byte[1], 4, LONG);
    CompletableFuture<Reply> usual = propose();
    assertEquals(1, sent.getFirst().chunk.count());
    assertTrue(late.isCompletedExceptionally());
    assertFalse(usual.isDone());
    assertEquals(1, book.size());
  }

  @Test
  void a_proposal_loses_its_grace_after_a_timeout_without_a_leader() throws Exception {
    CompletableFuture<Reply> plain = proposer.propose(new byte[1], Duration.ofNanos(1), Duration.ZERO);
    CompletableFuture<Reply> patient = proposer.propose(new byte[1], Duration.ofNanos(1), Duration.ofHours(1));
    still.run(proposer::expireOverdue);
    assertTrue(plain.isCompletedExceptionally());
    assertFalse(patient.isDone());
    truth.set(new MemberRole.Leaderless(5));
    still.run(() -> leadership.refresh(1));
    still.run(proposer::expireOverdue);
    assertTrue(patient.isCompletedExceptionally());
  }

  @Test
  void more_than_may_wait_is_refused_at_once() {
    for (int i = 0; i < Limits.PROPOSALS_MAX; i++) {
      assertTrue(book.open(new byte[1], Proposal.ANY_TERM, new Deadline(0, 0, 0)).isPresent());
    }
    assertTrue(proposer.propose(new byte[1], LONG, Duration.ZERO).isCompletedExceptionally());
  }

  private CompletableFuture<Reply> propose() throws InterruptedException {
    CompletableFuture<Reply> reply = proposer.propose(new byte[] {1, 2, 3}, LONG, Duration.ZERO);
    still.run(() -> { });
    return reply;
  }

  /** The pause before a retry is over. */
  private void retried() throws InterruptedException {
    still.runAfter(Limits.RETRY_DELAY.multipliedBy(2), () -> { });
  }

  private CompletableFuture<Chunk.Result> forward(long leaderId, Chunk chunk) {
    CompletableFuture<Chunk.Result> answer = new CompletableFuture<>();
    sent.add(new Sent(chunk, answer));
    return answer;
  }
}
