package dev.keelson.raft;

import java.util.concurrent.CompletableFuture;

/** Handles queries that only the leader can answer, such as remaining lease times. Must not block. */
@FunctionalInterface
public interface LeaderQueries {
  CompletableFuture<byte[]> respond(byte[] query);
}
