package dev.keelson.raft.proposal;

import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.model.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends a follower's proposals to the leader. Only the replica's loop calls it.
 *
 * <p>A chunk whose response was lost is sent again with the same number as long as the same leader leads in the same
 * term, so that the leader can recognise it. In a later term, the log shows whether it was appended
 * ({@link Proposer#termApplied}).
 */
final class Forwarder {
  private final Loop loop;
  private final Leadership leadership;
  private final ForwardTarget target;
  private final long selfId;
  private final Proposer proposer;
  /** Chunks with an unknown result. No new proposals are sent while there are any. */
  private final Deque<Sending> uncertain = new ArrayDeque<>();
  /** Chunks in flight in {@link #term}. Chunks sent to a dead leader must not delay those for its successor. */
  private int inFlight;
  private long term;
  private int lastCommands;
  private boolean pausing;

  Forwarder(Loop loop, Leadership leadership, ForwardTarget target, long selfId, Proposer proposer) {
    this.loop = loop;
    this.leadership = leadership;
    this.target = target;
    this.selfId = selfId;
    this.proposer = proposer;
  }

  void sendPending(MemberRole.Following to) {
    if (to.term() != term) {
      term = to.term();
      inFlight = 0;
    }
    uncertain.removeIf(sending -> sending.to.term() < to.term() || !sending.isAwaited());
    if (pausing) {
      return;
    }
    while (!uncertain.isEmpty() && uncertain.peek().to.equals(to)) {
      send(uncertain.remove());
    }
    while (isDue() && uncertain.isEmpty()) {
      List<Proposal> proposals = proposer.take(to.term(), Limits.ENTRY_BYTES_MAX, Limits.ENTRY_COMMANDS_MAX);
      if (!proposals.isEmpty()) {
        send(new Sending(to, chunk(proposals), proposals, false));
      }
    }
  }

  /** Whether to send a chunk now. As in {@link LogWriter}, a second one in flight must be as large as the first. */
  private boolean isDue() {
    return proposer.hasUnsent() && (inFlight == 0
        || (inFlight < Limits.CHUNKS_IN_FLIGHT_MAX && proposer.unsent() >= lastCommands));
  }

  /** The first proposal's id also numbers the chunk: it is unique over restarts. */
  private Chunk chunk(List<Proposal> proposals) {
    long number = proposals.getFirst().id();
    return new Chunk(term, selfId, number, proposals.size(), Bytes.wrap(EntryCodec.chunk(selfId, proposals)));
  }

  private void send(Sending sending) {
    inFlight++;
    lastCommands = sending.proposals.size();
    loop.deliver(target.forward(sending.to.leaderId(), sending.chunk), (result, _) -> onResult(sending, result));
  }

  private void onResult(Sending sending, Chunk.@Nullable Result result) {
    if (sending.to.term() == term) {
      inFlight--;
    }
    if (result == null || (result == Chunk.Result.REFUSED && sending.repeated)) {
      // After a lost response, a refusal is not final: the first copy may still arrive.
      uncertain.add(sending.repeat());
      pause();
    } else if (result == Chunk.Result.REFUSED) {
      proposer.requeueRefused(sending.proposals, sending.to.term());
      pause();
    }
    proposer.sendPending();
  }

  private void pause() {
    if (pausing) {
      return;
    }
    pausing = true;
    loop.after(Limits.RETRY_DELAY, () -> {
      pausing = false;
      if (leadership.memberRole() instanceof MemberRole.Following to) {
        sendPending(to);
      }
    });
  }

  private record Sending(MemberRole.Following to, Chunk chunk, List<Proposal> proposals, boolean repeated) {
    Sending repeat() {
      return new Sending(to, chunk, proposals, true);
    }

    boolean isAwaited() {
      return proposals.stream().anyMatch(proposal -> !proposal.reply().isDone());
    }
  }
}
