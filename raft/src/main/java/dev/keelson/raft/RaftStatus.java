package dev.keelson.raft;

/**
 * The state of the cluster as this member knows it.
 *
 * @param leaderId member id, 0 when none is known
 * @param leads whether this member is the leader and may act as one
 * @param commitIndex the highest index that this member knows to be committed
 */
public record RaftStatus(long term, long leaderId, boolean leads, long commitIndex, long appliedIndex) {}
