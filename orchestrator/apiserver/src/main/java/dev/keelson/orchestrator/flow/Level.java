package dev.keelson.orchestrator.flow;

import dev.keelson.orchestrator.flow.SeatClaim.State;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;

/** A priority level: its seats, and its executing and queued requests. Guarded by the dispatcher's lock. */
final class Level {
  /** A request that takes longer probably waits for a webhook, an aggregated API or a slow client. */
  static final long STALL_NANOS = Duration.ofMillis(500).toNanos();

  /** kube-apiserver's constants for estimating the seats of a list. */
  private static final int BYTES_PER_SEAT = 100_000;
  private static final int WIDTH_MAX = 100;
  private static final double WIDTH_SHARE_MAX = 0.15;

  final String name;
  final FairQueues queues = new FairQueues();
  final Map<String, FlowCounts> bySchema = new HashMap<>();
  LevelSpec spec;
  /** Whether the PriorityLevelConfiguration was deleted. The level still serves its remaining requests. */
  boolean quiescing;
  int nominal;
  int lendable;
  int upper;
  int executing;
  int seats;
  int stalledSeats;

  /** The executing requests that have not stalled, oldest first. */
  private final SequencedSet<SeatClaim> recent = new LinkedHashSet<>();
  private final Map<Flow, Integer> stalled = new HashMap<>();

  Level(String name, LevelSpec spec) {
    this.name = name;
    this.spec = spec;
  }

  /** Computes the limits with kube-apiserver's formulas. */
  void computeLimits(int serverSeats, long allShares) {
    nominal = allShares == 0 ? 0 : (int) Math.ceilDiv((long) serverSeats * spec.shares(), allShares);
    lendable = (int) percent(spec.lendablePercent());
    long borrowable = spec.borrowingPercent().isPresent() ? percent(spec.borrowingPercent().getAsInt()) : serverSeats;
    upper = (int) Math.min(Integer.MAX_VALUE, nominal + borrowable);
  }

  private long percent(int percent) {
    return Math.round((double) nominal * percent / 100);
  }

  int width(long bytes) {
    if (bytes <= BYTES_PER_SEAT) {
      return 1;
    }
    int most = Math.min((int) Math.ceil(nominal * WIDTH_SHARE_MAX), nominal / Math.max(1, spec.handSize()));
    return Math.clamp(Math.ceilDiv(bytes, BYTES_PER_SEAT), 1, Math.clamp(most, 1, WIDTH_MAX));
  }

  /** Returns the seats that this level can lend now. A negative number counts borrowed seats. */
  int spare() {
    int unused = Math.min(lendable, nominal - seats);
    return spec.exempt() || quiescing ? Math.max(0, unused) : unused;
  }

  boolean isIdle() {
    return executing == 0 && queues.size() == 0;
  }

  FlowCounts counts(String schema) {
    return bySchema.computeIfAbsent(schema, _ -> new FlowCounts());
  }

  /**
   * Whether the request may use the seats of stalled ones, which may be waiting for this very request. A flow cannot
   * exceed its limit this way with more writes or large lists.
   */
  boolean mayReplaceStalled(SeatClaim claim) {
    return stalledSeats > 0
        && ((claim.width == 1 && !claim.work.isWrite()) || !stalled.containsKey(claim.work.flow()));
  }

  /** Adds the request to a queue, or rejects it. */
  void enqueue(SeatClaim claim, long now) {
    if (spec.queues() == 0) {
      reject(claim, Verdict.CONCURRENCY_LIMIT, now);
    } else if (!queues.offer(claim, spec)) {
      reject(claim, Verdict.QUEUE_FULL, now);
    }
  }

  void start(SeatClaim claim, long now) {
    queues.started(claim);
    claim.state = State.EXECUTING;
    claim.started = now;
    recent.add(claim);
    count(claim, 1);
    claim.counts.waiting--;
    claim.counts.dispatched++;
    claim.counts.waitsOfAdmitted.add(Duration.ofNanos(now - claim.arrived));
    claim.verdict().complete(Verdict.ADMITTED);
  }

  void reject(SeatClaim claim, Verdict why, long now) {
    queues.withdraw(claim);
    claim.state = State.ENDED;
    claim.counts.waiting--;
    claim.counts.rejected.merge(why, 1L, Long::sum);
    claim.counts.waitsOfRejected.add(Duration.ofNanos(now - claim.arrived));
    claim.verdict().complete(why);
  }

  void end(SeatClaim claim, long now) {
    if (claim.state == State.STALLED) {
      stalledSeats -= claim.width;
      stalled.computeIfPresent(claim.work.flow(), (_, count) -> count == 1 ? null : count - 1);
    }
    recent.remove(claim);
    claim.state = State.ENDED;
    count(claim, -1);
    queues.ended(claim, now - claim.started);
    claim.counts.executions.add(Duration.ofNanos(now - claim.started));
  }

  /** Marks slow requests as stalled. A watch loses its seats instead: its client may never read the initial events. */
  void markStalled(long now) {
    while (!recent.isEmpty() && now - recent.getFirst().started >= STALL_NANOS) {
      var claim = recent.removeFirst();
      if (claim.work.isWatch()) {
        end(claim, now);
      } else {
        claim.state = State.STALLED;
        stalledSeats += claim.width;
        stalled.merge(claim.work.flow(), 1, Integer::sum);
      }
    }
  }

  private void count(SeatClaim claim, int change) {
    executing += change;
    seats += change * claim.width;
    claim.counts.executing += change;
    claim.counts.seats += change * claim.width;
  }
}
