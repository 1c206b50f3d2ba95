package dev.keelson.raft.proposal;

import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.store.loop.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Combines the leader's own proposals and the chunks of followers into log entries. Only the replica's loop calls it.
 *
 * <p>A few entries are in flight; what arrives meanwhile goes into the next one. With three members on two cores,
 * entries of many commands carried six times as many commands a second as entries of one.
 */
public final class LogWriter {
  private final Loop loop;
  private final Leadership leadership;
  private final Proposer own;
  private final LeaderLog log;
  private final long selfId;
  private final Deque<Waiting> chunks = new ArrayDeque<>();
  private final AppendedChunks appended = new AppendedChunks();
  private final Deque<CompletableFuture<Void>> inFlight = new ArrayDeque<>();
  private boolean awaitsSettling;
  private int lastCommands;
  private boolean pausing;
  private boolean ownFirst;

  public LogWriter(Loop loop, Leadership leadership, Proposer own, LeaderLog log, long selfId) {
    this.loop = loop;
    this.leadership = leadership;
    this.own = own;
    this.log = log;
    this.selfId = selfId;
  }

  /** Queues a follower's chunk for the next entry. */
  public CompletableFuture<Chunk.Result> offer(Chunk chunk) {
    loop.assertOwned();
    if (chunks.size() >= Limits.CHUNKS_WAITING_MAX) {
      return CompletableFuture.completedFuture(Chunk.Result.REFUSED);
    }
    Waiting waiting = new Waiting(chunk, new CompletableFuture<>());
    chunks.add(waiting);
    writePending();
    return waiting.answer;
  }

  public void writePending() {
    loop.assertOwned();
    if (!(leadership.memberRole() instanceof MemberRole.Leading(long term))) {
      chunks.forEach(waiting -> waiting.answer.complete(Chunk.Result.REFUSED));
      chunks.clear();
      return;
    }
    appended.setTerm(term);
    while (!inFlight.isEmpty() && inFlight.getFirst().isDone()) {
      inFlight.removeFirst();
    }
    while (!pausing && isDue()) {
      write(new Draft(term));
    }
    if (!awaitsSettling && !inFlight.isEmpty() && (own.hasUnsent() || !chunks.isEmpty())) {
      awaitsSettling = true; // only with work waiting, to save a wake-up for each entry
      loop.deliver(inFlight.getFirst(), (_, _) -> settled());
    }
  }

  /**
   * Whether to append an entry now. While one is in flight, the next must be as large. Otherwise entries shrink under
   * load, and each has a fixed cost. With 100 clients, this rule raised the rate of puts by a third.
   */
  private boolean isDue() {
    int commands = own.unsent();
    for (Waiting waiting : chunks) {
      commands += waiting.chunk.count();
    }
    return commands > 0
        && (inFlight.isEmpty() || (inFlight.size() < Limits.ENTRIES_IN_FLIGHT_MAX && commands >= lastCommands));
  }

  private void write(Draft draft) {
    ownFirst = !ownFirst; // so that neither can starve the other
    if (ownFirst) {
      draft.addOwn();
      draft.addChunks();
    } else {
      draft.addChunks();
      draft.addOwn();
    }
    if (!draft.parts.isEmpty()) {
      append(draft);
    }
  }

  private void append(Draft draft) {
    LeaderLog.Appending appending = log.append(draft.term, EntryCodec.entry(draft.parts));
    if (!appending.appended()) {
      own.requeueRefused(draft.proposals, draft.term);
      draft.taken.forEach(waiting -> appended.forget(waiting.chunk));
      draft.completeAll(Chunk.Result.REFUSED);
      pause();
      return;
    }
    inFlight.add(appending.settled());
    lastCommands = draft.commands;
    draft.completeAll(Chunk.Result.APPENDED);
  }

  private void settled() {
    awaitsSettling = false;
    writePending();
  }

  private void pause() {
    pausing = true;
    loop.after(Limits.RETRY_DELAY, () -> {
      pausing = false;
      own.sendPending();
      writePending();
    });
  }

  private record Waiting(Chunk chunk, CompletableFuture<Chunk.Result> answer) {}

  /** The next entry, while it is put together. */
  private final class Draft {
    private final long term;
    private final List<byte[]> parts = new ArrayList<>();
    private final List<Waiting> taken = new ArrayList<>();
    private List<Proposal> proposals = List.of();
    private int bytes;
    private int commands;

    private Draft(long term) {
      this.term = term;
    }

    private void addOwn() {
      int bytesLeft = Limits.ENTRY_BYTES_MAX - bytes;
      if (own.hasUnsent() && (parts.isEmpty() || bytesLeft > Limits.ENTRY_BYTES_MAX / 2)) {
        proposals = own.take(term, bytesLeft, Limits.ENTRY_COMMANDS_MAX - commands);
        if (!proposals.isEmpty()) {
          add(EntryCodec.chunk(selfId, proposals), proposals.size());
        }
      }
    }

    private void addChunks() {
      while (!chunks.isEmpty() && fits(chunks.peek().chunk)) {
        Waiting next = chunks.remove();
        if (next.chunk.term() != term) {
          next.answer.complete(Chunk.Result.REFUSED);
        } else if (!appended.remember(next.chunk)) {
          next.answer.complete(Chunk.Result.APPENDED); // it had arrived; only the response was lost
        } else {
          taken.add(next);
          add(next.chunk.proposals().array(), next.chunk.count());
        }
      }
    }

    private boolean fits(Chunk chunk) {
      return parts.isEmpty() || (bytes + chunk.proposals().size() <= Limits.ENTRY_BYTES_MAX
          && commands + chunk.count() <= Limits.ENTRY_COMMANDS_MAX);
    }

    private void add(byte[] part, int count) {
      parts.add(part);
      bytes += part.length;
      commands += count;
    }

    private void completeAll(Chunk.Result answer) {
      taken.forEach(waiting -> waiting.answer.complete(answer));
    }
  }
}
