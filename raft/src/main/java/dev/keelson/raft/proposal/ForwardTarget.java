package dev.keelson.raft.proposal;

import java.util.concurrent.CompletableFuture;

/** Sends chunks to another member's {@link LogWriter}. After a failure, the chunk may or may not have arrived. */
@FunctionalInterface
public interface ForwardTarget {
  CompletableFuture<Chunk.Result> forward(long leaderId, Chunk chunk);
}
