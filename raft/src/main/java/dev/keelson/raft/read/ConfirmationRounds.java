package dev.keelson.raft.read;

import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.store.loop.Loop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Confirms by rounds of heartbeats that this member still leads. Only the replica's loop calls it.
 *
 * <p>A round answers every request that was made before it started, so many requests share one.
 */
public final class ConfirmationRounds {
  private final Loop loop;
  private final Leadership leadership;
  private final Heartbeats heartbeats;
  private final List<Round> rounds = new ArrayList<>();
  private List<CompletableFuture<Long>> waiting = new ArrayList<>();
  private boolean starting;
  private boolean repeating;
  private final AtomicLong repeated = new AtomicLong();

  public ConfirmationRounds(Loop loop, Leadership leadership, Heartbeats heartbeats) {
    this.loop = loop;
    this.leadership = leadership;
    this.heartbeats = heartbeats;
  }

  /**
   * Completes with the commit index at the time of the call or later, once a majority has confirmed that this member
   * led at some moment after the call. Fails with {@link NotLeading} otherwise.
   */
  public CompletableFuture<Long> confirm() {
    loop.assertOwned();
    CompletableFuture<Long> index = new CompletableFuture<>();
    if (!(leadership.memberRole() instanceof MemberRole.Leading) || waiting.size() >= Limits.CONFIRMATIONS_MAX) {
      index.completeExceptionally(new NotLeading());
      return index;
    }
    waiting.add(index);
    if (!starting) {
      starting = true;
      loop.post(this::startSoon); // so that requests already queued on the loop share the round
    }
    return index;
  }

  public void roleChanged() {
    loop.assertOwned();
    List<CompletableFuture<Long>> pending = waiting;
    waiting = new ArrayList<>();
    rounds.forEach(round -> pending.addAll(round.callers));
    rounds.clear();
    heartbeats.reportResponses(false);
    pending.forEach(caller -> caller.completeExceptionally(new NotLeading()));
  }

  /** Counts a follower's response to this leader, and completes the rounds that then have a majority. */
  public void onResponse(long memberId, Object connection, long number, long term) {
    loop.assertOwned();
    for (Iterator<Round> all = rounds.iterator(); all.hasNext();) {
      Round round = all.next();
      if (round.term == term && round.acceptResponse(memberId, connection, number)
          && heartbeats.isMajority(round.confirmedBy)) {
        all.remove();
        round.callers.forEach(caller -> caller.complete(round.index));
      }
    }
    if (rounds.isEmpty()) {
      heartbeats.reportResponses(false);
    }
    startIfPossible();
  }

  /** Returns how often heartbeats were repeated because no majority had responded. Thread-safe. */
  public long repeated() {
    return repeated.get();
  }

  private void startSoon() {
    starting = false;
    startIfPossible();
  }

  private void startIfPossible() {
    if (waiting.isEmpty() || starting || rounds.size() >= Limits.ROUNDS_MAX
        || !(leadership.memberRole() instanceof MemberRole.Leading(long term))) {
      return;
    }
    Round round = new Round(term, heartbeats.commitIndex(), waiting);
    waiting = new ArrayList<>();
    if (heartbeats.isMajority(Set.of())) {
      round.callers.forEach(caller -> caller.complete(round.index));
      return;
    }
    rounds.add(round);
    heartbeats.reportResponses(true);
    round.send(heartbeats.targets());
    repeatLater();
  }

  private void repeatLater() {
    if (repeating) {
      return;
    }
    repeating = true;
    loop.after(Limits.ROUND_REPEAT, () -> {
      repeating = false;
      if (!rounds.isEmpty()) {
        repeated.incrementAndGet();
        List<Heartbeats.Target> beats = heartbeats.targets();
        rounds.forEach(round -> round.send(beats));
        repeatLater();
      }
    });
  }

  /** This member does not lead, or no longer leads. */
  public static final class NotLeading extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotLeading() {
      super("not the leader", null, false, false);
    }
  }

  private static final class Round {
    private final long term;
    private final long index;
    private final List<CompletableFuture<Long>> callers;
    private final Map<Object, Heartbeats.Target> beats = new LinkedHashMap<>();
    private final Set<Long> confirmedBy = new HashSet<>();

    private Round(long term, long index, List<CompletableFuture<Long>> callers) {
      this.term = term;
      this.index = index;
      this.callers = callers;
    }

    /** Keeps the first mark of each connection, because a response to an earlier heartbeat of the round counts too. */
    private void send(List<Heartbeats.Target> current) {
      for (Heartbeats.Target beat : current) {
        if (!confirmedBy.contains(beat.memberId())) {
          beats.putIfAbsent(beat.connection(), beat);
          beat.send();
        }
      }
    }

    /** A response to a request from before the round proves nothing, so it triggers another heartbeat. */
    private boolean acceptResponse(long memberId, Object connection, long number) {
      Heartbeats.Target beat = beats.get(connection);
      if (beat == null || confirmedBy.contains(memberId)) {
        return false;
      }
      if (number - beat.mark() < 0) {
        beat.send();
        return false;
      }
      return confirmedBy.add(memberId);
    }
  }
}
