package dev.keelson.raft.proposal;

import java.util.concurrent.CompletableFuture;

/** Appends entries to the log of the leader. */
@FunctionalInterface
public interface LeaderLog {
  /** Appends an entry in exactly this term, or not at all. */
  Appending append(long term, byte[] entry);

  /**
   * The result of an append.
   *
   * @param appended false if the entry is certainly not in the log and never will be
   * @param settled completes, normally or not, when the entry is applied here or leadership is lost
   */
  record Appending(boolean appended, CompletableFuture<Void> settled) {}
}
