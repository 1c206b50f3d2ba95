package dev.keelson.raft.leadership;

import dev.keelson.base.time.Time;
import dev.keelson.raft.RaftStatus;
import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Transfers leadership. The log takes no writes during a transfer, so it starts only when the other member answers and
 * has caught up, and it lasts one election timeout at most. Only the replica's loop calls it, except for
 * {@link #toOneOf}.
 */
public final class LeaderTransfer {
  private static final Duration POLL_PERIOD = Duration.ofMillis(10);

  /** The group that this member leads. */
  public interface Group {
    RaftStatus status();

    /** Returns the last index that a member is known to have; empty unless this member leads. */
    OptionalLong matchIndex(long memberId);

    /** Completes when the member has answered a new request, and fails after an election timeout at most. */
    CompletableFuture<?> ping(long memberId);

    /** Refuses writes until the member leads or the time is over. */
    CompletableFuture<Void> transfer(long memberId, Duration timeout);
  }

  private final Loop loop;
  private final Time time;
  private final Group group;
  private final Duration electionTimeout;

  public LeaderTransfer(Loop loop, Time time, Group group, Duration electionTimeout) {
    this.loop = loop;
    this.time = time;
    this.group = group;
    this.electionTimeout = electionTimeout;
  }

  /** Completes when the first of these voters that is ready leads; fails if none does in time. Thread-safe. */
  public CompletableFuture<Void> toOneOf(Set<Long> voters, Duration timeout) {
    var attempt = new Attempt(voters, time.monotonicNanos() + timeout.toNanos());
    loop.post(attempt::poll);
    return attempt.result.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  private final class Attempt {
    private final Set<Long> candidates;
    private final long deadlineNanos;
    private final long term = group.status().term();
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final Set<Long> pinged = new HashSet<>();
    private boolean started;
    /** A candidate must reach this index within half an election timeout; then there is a new goal. */
    private long goal;
    private long goalEndsNanos = time.monotonicNanos();

    Attempt(Set<Long> candidates, long deadlineNanos) {
      this.candidates = Set.copyOf(candidates);
      this.deadlineNanos = deadlineNanos;
    }

    void poll() {
      RaftStatus status = group.status();
      if (candidates.contains(status.leaderId())) {
        result.complete(null);
      }
      if (result.isDone()) {
        return;
      }
      if (!started && status.leads() && status.term() == term) {
        long now = time.monotonicNanos();
        if (now - goalEndsNanos >= 0) {
          goal = status.commitIndex();
          goalEndsNanos = now + electionTimeout.toNanos() / 2;
        }
        candidates.stream().filter(member -> group.matchIndex(member).orElse(-1) >= goal).forEach(this::ping);
      }
      loop.after(POLL_PERIOD, this::poll);
    }

    /** Sends a new ping, because the member may have been killed or frozen since its last response. */
    private void ping(long member) {
      if (pinged.add(member)) {
        var _ = group.ping(member).whenComplete((_, failure) -> loop.post(() -> {
          pinged.remove(member);
          if (failure == null && !started && !result.isDone()) {
            start(member);
          }
        }));
      }
    }

    /** A failure is not final: the member may still win the election that it has begun, which a later poll sees. */
    private void start(long member) {
      started = true;
      long nanos = Math.clamp(deadlineNanos - time.monotonicNanos(), 1_000_000, electionTimeout.toNanos());
      var _ = group.transfer(member, Duration.ofNanos(nanos)).thenRun(() -> result.complete(null));
    }
  }
}
