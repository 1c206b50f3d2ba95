package dev.keelson.raft.proposal;

import dev.keelson.base.time.Time;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.ReplicationException.Kind;
import dev.keelson.raft.leadership.Deadline;
import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.store.command.Reply;
import dev.keelson.store.loop.Inbox;
import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Gets this member's proposals into the log, through whichever member leads. Only the replica's loop calls it, except
 * for {@link #propose}.
 *
 * <p>A single proposal is sent immediately; proposals that arrive while others are in flight are sent together.
 */
public final class Proposer {
  private final Loop loop;
  private final Time time;
  private final PendingProposals pending;
  private final Leadership leadership;
  private final Forwarder forwarder;
  private final Inbox<Proposal> inbox;
  private final Deque<Proposal> unsent = new ArrayDeque<>();
  private Runnable leaderAction = () -> {};

  public Proposer(
      Loop loop, Time time, PendingProposals pending, Leadership leadership, ForwardTarget target, long selfId) {
    this.loop = loop;
    this.time = time;
    this.pending = pending;
    this.leadership = leadership;
    this.forwarder = new Forwarder(loop, leadership, target, selfId, this);
    this.inbox = new Inbox<>(loop, unsent::add, this::sendPending);
  }

  /** Sets the action that writes proposals while this member leads. Must be called before anything is sent. */
  public void whileLeading(Runnable action) {
    leaderAction = action;
  }

  public CompletableFuture<Reply> propose(byte[] command, Duration timeout, Duration grace) {
    return open(command, Proposal.ANY_TERM, Deadline.after(time.monotonicNanos(), timeout, grace));
  }

  /** Proposes for that term only; fails if a later term has begun. */
  public CompletableFuture<Reply> propose(byte[] command, long onlyTerm, Duration timeout) {
    return open(command, onlyTerm, Deadline.after(time.monotonicNanos(), timeout, Duration.ZERO));
  }

  private CompletableFuture<Reply> open(byte[] command, long onlyTerm, Deadline deadline) {
    return pending.open(command, onlyTerm, deadline)
        .map(this::enqueue)
        .orElseGet(() -> CompletableFuture.failedFuture(
            new ReplicationException(Kind.TOO_MANY_REQUESTS, "too many pending proposals")));
  }

  /** Sends what can be sent now. Called when the leader changes, or a queue has space again. */
  public void sendPending() {
    loop.assertOwned();
    switch (leadership.memberRole()) {
      case MemberRole.Leading _ -> leaderAction.run();
      case MemberRole.Following following -> forwarder.sendPending(following);
      case MemberRole.Leaderless _ -> { } // they wait for a leader until their deadlines, as in etcd
    }
  }

  /** Resends the pending proposals of earlier terms, once an entry of {@code term} has been applied here. */
  public void termApplied(long term) {
    loop.assertOwned();
    requeue(pending.all(), proposal -> proposal.isSentBefore(term));
    sendPending();
  }

  /** Fails the sent proposals after a checkpoint was installed, because it may or may not contain them. */
  public void stateReplaced() {
    loop.assertOwned();
    pending.all().stream().filter(Proposal::isSent).forEach(proposal ->
        pending.fail(proposal, Kind.TIMED_OUT, "this member installed a checkpoint; the outcome is unknown"));
  }

  /** Fails the proposals whose deadline has passed. */
  public void expireOverdue() {
    loop.assertOwned();
    long now = time.monotonicNanos();
    long leaderless = leadership.leaderlessNanos(now);
    pending.all().stream().filter(proposal -> proposal.deadline().hasPassed(now, leaderless)).forEach(this::expire);
    unsent.removeIf(proposal -> proposal.reply().isDone());
  }

  public void stop() {
    loop.assertOwned();
    unsent.clear();
    pending.all().forEach(proposal -> pending.fail(proposal, Kind.STOPPED, "this member is stopping"));
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  int unsent() {
    return unsent.size();
  }

  /** Dequeues as many proposals as fit, ignoring the byte limit for the first, and marks them as sent in that term. */
  List<Proposal> take(long term, int bytesMax, int commandsMax) {
    List<Proposal> taken = new ArrayList<>();
    long now = time.monotonicNanos();
    int bytes = 0;
    while (!unsent.isEmpty() && taken.size() < commandsMax) {
      Proposal next = unsent.peek();
      if (!taken.isEmpty() && bytes + EntryCodec.bytes(next) > bytesMax) {
        break;
      }
      unsent.remove();
      if (!next.isFor(term)) {
        pending.fail(next, Kind.LEADER_CHANGED, "the leader changed before the proposal was appended");
      } else if (!next.reply().isDone()) {
        bytes += EntryCodec.bytes(next);
        next.markSent(term, now);
        taken.add(next);
      }
    }
    return taken;
  }

  /**
   * Requeues proposals that were not appended in {@code term}. A leader can report that after the next term has begun;
   * proposals already sent to the new leader, or queued for it, must not be sent twice.
   */
  void requeueRefused(List<Proposal> refused, long term) {
    requeue(refused, proposal -> proposal.isSentIn(term));
  }

  private void requeue(List<Proposal> proposals, Predicate<Proposal> which) {
    for (Proposal proposal : proposals) {
      if (which.test(proposal) && pending.isPending(proposal.id())) {
        proposal.markUnsent();
        unsent.addLast(proposal);
      }
    }
  }

  private CompletableFuture<Reply> enqueue(Proposal proposal) {
    inbox.put(proposal);
    return proposal.reply();
  }

  private void expire(Proposal proposal) {
    boolean leaderless = leadership.memberRole() instanceof MemberRole.Leaderless;
    if (!proposal.isSent() && leaderless) {
      pending.fail(proposal, Kind.NO_LEADER, "timed out waiting for a leader");
    } else {
      pending.fail(proposal, leadership.timeoutKind(proposal.startedNanos()),
          "timed out waiting for the proposal to be applied");
    }
  }
}
