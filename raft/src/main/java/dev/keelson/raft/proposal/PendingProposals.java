package dev.keelson.raft.proposal;

import dev.keelson.base.time.Time;
import dev.keelson.raft.ReplicationException;
import dev.keelson.raft.ReplicationException.Kind;
import dev.keelson.raft.WriteStats;
import dev.keelson.raft.leadership.Deadline;
import dev.keelson.store.command.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * The proposals of this member's clients that have no result yet. Thread-safe.
 *
 * <p>Ids start at a random number, so that an entry from before a restart is not taken for the result of a new
 * proposal.
 */
public final class PendingProposals {
  private final Map<Long, Proposal> open = new ConcurrentHashMap<>();
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong nextId;
  private final Time time;
  private final WriteTimings stages = new WriteTimings();

  public PendingProposals(RandomGenerator random, Time time) {
    this.nextId = new AtomicLong(random.nextLong());
    this.time = time;
  }

  /** Registers a proposal, unless the limit of pending proposals is reached. */
  Optional<Proposal> open(byte[] command, long onlyTerm, Deadline deadline) {
    if (count.incrementAndGet() > Limits.PROPOSALS_MAX) {
      count.decrementAndGet();
      return Optional.empty();
    }
    if (bytes.addAndGet(command.length) > Limits.PROPOSAL_BYTES_MAX) {
      release(command);
      return Optional.empty();
    }
    Proposal proposal = new Proposal(nextId.getAndIncrement(), command, onlyTerm, deadline);
    open.put(proposal.id(), proposal);
    return Optional.of(proposal);
  }

  boolean isPending(long id) {
    return open.containsKey(id);
  }

  /**
   * Whether the proposal between two offsets of an entry is still pending.
   *
   * @throws IllegalStateException if the log has another command than was proposed: it must not be acknowledged
   */
  public boolean isPending(long id, byte[] entry, int from, int to) {
    Proposal proposal = open.get(id);
    if (proposal == null) {
      return false;
    }
    if (!Arrays.equals(proposal.command(), 0, proposal.command().length, entry, from, to)) {
      throw new IllegalStateException("the command in the log differs from the one that was proposed");
    }
    return true;
  }

  /** Completes a proposal if it is still pending. The times come from {@link #nowNanos}. */
  public void succeed(long id, Reply reply, long committedNanos, long appliedNanos) {
    close(id).ifPresent(proposal -> {
      stages.passed(proposal, committedNanos, appliedNanos);
      proposal.reply().complete(reply);
    });
  }

  public long nowNanos() {
    return time.monotonicNanos();
  }

  /** Returns the latencies of the successful proposals. */
  public WriteStats writes() {
    return stages.stats();
  }

  /** Removes a proposal; empty if it has been completed already. */
  private Optional<Proposal> close(long id) {
    Proposal proposal = open.remove(id);
    if (proposal == null) {
      return Optional.empty();
    }
    release(proposal.command());
    return Optional.of(proposal);
  }

  /** Fails a proposal if it is still pending. */
  void fail(Proposal proposal, Kind kind, String message) {
    close(proposal.id()).ifPresent(ended -> {
      failed.incrementAndGet();
      ended.reply().completeExceptionally(new ReplicationException(kind, message));
    });
  }

  List<Proposal> all() {
    return List.copyOf(open.values());
  }

  public int size() {
    return count.get();
  }

  public long failed() {
    return failed.get();
  }

  private void release(byte[] command) {
    count.decrementAndGet();
    bytes.addAndGet(-command.length);
  }
}
