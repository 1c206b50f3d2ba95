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
 * Sends queries to the current leader. Only the replica's loop calls it, except for {@link #ask}.
 *
 * <p>A query is sent again when its leader is lost or rejects it; queries are idempotent.
 */
public final class LeaderQuestions {
  /** The most pending queries. They time out after seconds, so only an attack reaches this limit. */
  private static final int QUESTIONS_MAX = 20_000;

  private final Loop loop;
  private final Time time;
  private final Leadership leadership;
  private final ConfirmationRounds confirmationRounds;
  private final LeaderQueries queries;
  private final Target target;
  private final Inbox<Question> inbox;
  private final AtomicInteger count = new AtomicInteger();
  private final Set<Question> open = new LinkedHashSet<>();
  private boolean pausing;

  /** Calls another member's {@link LeaderQuestions#answer}. */
  @FunctionalInterface
  public interface Target {
    CompletableFuture<byte[]> ask(long leaderId, byte[] question);
  }

  public LeaderQuestions(Loop loop, Time time, Leadership leadership, ConfirmationRounds confirmationRounds,
      LeaderQueries queries, Target target) {
    this.loop = loop;
    this.time = time;
    this.leadership = leadership;
    this.confirmationRounds = confirmationRounds;
    this.queries = queries;
    this.target = target;
    this.inbox = new Inbox<>(loop, open::add, this::turn);
  }

  public CompletableFuture<byte[]> ask(byte[] bytes, Duration timeout) {
    if (count.incrementAndGet() > QUESTIONS_MAX) {
      count.decrementAndGet();
      return CompletableFuture.failedFuture(
          new ReplicationException(Kind.TOO_MANY_REQUESTS, "too many pending requests to the leader"));
    }
    Question question = new Question(bytes, Deadline.after(time.monotonicNanos(), timeout, Duration.ZERO));
    inbox.put(question);
    return question.answer;
  }

  /** Handles a query from any member, after a majority has confirmed that this member leads. */
  public CompletableFuture<byte[]> answer(byte[] question) {
    loop.assertOwned();
    return confirmationRounds.confirm().thenCompose(_ -> queries.answer(question));
  }

  public void roleChanged() {
    loop.assertOwned();
    open.forEach(question -> question.attempt++); // ignores responses from the former leader
    open.forEach(question -> question.asked = false);
    turn();
  }

  /** Fails the queries whose deadline has passed. */
  public void sweep() {
    loop.assertOwned();
    long now = time.monotonicNanos();
    long leaderlessNanos = leadership.leaderlessNanos(now);
    for (Question question : List.copyOf(open)) {
      if (question.deadline.hasPassed(now, leaderlessNanos)) {
        boolean leaderless = leadership.memberRole() instanceof MemberRole.Leaderless;
        fail(question, leaderless ? Kind.NO_LEADER : leadership.timeoutKind(question.deadline.startedNanos()));
      }
    }
  }

  public void stop() {
    loop.assertOwned();
    List.copyOf(open).forEach(question -> fail(question, Kind.STOPPED));
  }

  private void turn() {
    if (pausing) {
      return;
    }
    for (Question question : new ArrayList<>(open)) {
      if (!question.asked) {
        send(question);
      }
    }
  }

  private void send(Question question) {
    switch (leadership.memberRole()) {
      case MemberRole.Leading _ -> await(question, answer(question.bytes));
      case MemberRole.Following(long _, long leader) -> await(question, target.ask(leader, question.bytes));
      case MemberRole.Leaderless _ -> { } // it waits for a leader
    }
  }

  private void await(Question question, CompletableFuture<byte[]> answer) {
    question.asked = true;
    int attempt = ++question.attempt;
    loop.deliver(answer, (bytes, _) -> {
      if (attempt != question.attempt || !open.contains(question)) {
        return;
      }
      if (bytes != null) {
        close(question).answer.complete(bytes);
      } else {
        question.asked = false;
        pause();
      }
    });
  }

  private void pause() {
    if (!pausing) {
      pausing = true;
      loop.after(Limits.RETRY_DELAY, () -> {
        pausing = false;
        turn();
      });
    }
  }

  private void fail(Question question, Kind kind) {
    close(question).answer.completeExceptionally(new ReplicationException(kind,
        "timed out waiting for the leader's response"));
  }

  private Question close(Question question) {
    open.remove(question);
    count.decrementAndGet();
    return question;
  }

  private static final class Question {
    private final byte[] bytes;
    private final Deadline deadline;
    private final CompletableFuture<byte[]> answer = new CompletableFuture<>();
    private int attempt;
    private boolean asked;

    private Question(byte[] bytes, Deadline deadline) {
      this.bytes = bytes;
      this.deadline = deadline;
    }
  }
}
