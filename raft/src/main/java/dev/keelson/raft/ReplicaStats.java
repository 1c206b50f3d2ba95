package dev.keelson.raft;

import dev.keelson.base.meter.Histogram;

/**
 * Counters since the start, for metrics.
 *
 * @param proposalsFailed proposals of this member's clients that ended in a {@link ReplicationException}
 * @param proposalsPending proposals of this member's clients that are in progress
 * @param leaderChanges how often another leader was seen
 * @param heartbeatsUnanswered heartbeats of a leader that had to be repeated, because too few responses arrived in time
 * @param walFsyncs flushes of the log to disk
 */
public record ReplicaStats(
    long proposalsFailed,
    long proposalsPending,
    long leaderChanges,
    boolean leaderKnown,
    long snapshots,
    long heartbeatsUnanswered,
    Histogram walFsyncs,
    long checkpointsSent,
    long checkpointsReceived,
    WriteStats writes) {}
