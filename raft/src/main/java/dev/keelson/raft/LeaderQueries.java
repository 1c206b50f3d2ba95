package dev.keelson.raft;

import java.util.concurrent.CompletableFuture;

/**
 * Handles queries from other members that only the leader can answer, such as remaining lease times. Runs on the
 * leader; must not block.
 */
@FunctionalInterface
public interface LeaderQueries {
  CompletableFuture<byte[]> answer(byte[] question);
}
