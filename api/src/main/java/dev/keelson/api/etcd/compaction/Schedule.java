package dev.keelson.api.etcd.compaction;

import java.time.Duration;
import java.util.OptionalLong;

/** Decides when to compact, and to which revision. Time and revisions are parameters. */
sealed interface Schedule permits PeriodicSchedule, RevisionSchedule {
  /** Returns how often {@link #check} is to be called. */
  Duration step();

  /** Whether the first check is immediate, to take the first sample, rather than after one step. */
  boolean checksAtOnce();

  /** Records the current revision. On the leader, returns the revision to compact to if a compaction is due. */
  OptionalLong check(long nowNanos, long revision, boolean leads);

  /** Records that the requested compaction has succeeded, or had been done before. */
  void compacted(long nowNanos, long revision);
}
