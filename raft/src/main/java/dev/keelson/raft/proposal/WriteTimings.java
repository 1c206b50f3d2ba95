package dev.keelson.raft.proposal;

import dev.keelson.base.meter.Timings;
import dev.keelson.raft.WriteStats;

/** Measures how long writes take from one stage to the next. Thread-safe. */
final class WriteTimings {
  private static final double FIRST_SECONDS = 0.000_1;
  private static final int BOUNDS = 17; // the last is 6.5 s, when most writes have timed out

  private final Timings proposed = Timings.doubling(FIRST_SECONDS, BOUNDS);
  private final Timings committed = Timings.doubling(FIRST_SECONDS, BOUNDS);
  private final Timings applied = Timings.doubling(FIRST_SECONDS, BOUNDS);

  void passed(Proposal proposal, long committedNanos, long appliedNanos) {
    proposed.add(proposal.sentNanos() - proposal.startedNanos());
    committed.add(committedNanos - proposal.sentNanos());
    applied.add(appliedNanos - committedNanos);
  }

  WriteStats stats() {
    return new WriteStats(proposed.histogram(), committed.histogram(), applied.histogram());
  }
}
