package dev.keelson.api.etcd.cluster;

import dev.keelson.raft.LeaderQueries;
import dev.keelson.raft.Replica;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Handles, on the leader, queries about whether a learner has received almost the whole log. Thread-safe. */
public final class LearnerQueries implements LeaderQueries {
  /** etcd's readyPercent. */
  private static final double READY_SHARE = 0.9;

  private static final byte KIND = 'l';
  private static final byte READY = 1;

  /** The query types to register with the {@link QueryRouter}. */
  public static final Set<Byte> KINDS = Set.of(KIND);

  private final Replica replica;

  public LearnerQueries(Replica replica) {
    this.replica = replica;
  }

  static byte[] encodeQuery(long memberId) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(KIND).putLong(memberId).array();
  }

  static boolean isReady(byte[] response) {
    return response[0] == READY;
  }

  @Override
  public CompletableFuture<byte[]> respond(byte[] query) {
    boolean ready = isReady(ByteBuffer.wrap(query).getLong(1));
    return CompletableFuture.completedFuture(new byte[] {ready ? READY : 0});
  }

  private boolean isReady(long memberId) {
    OptionalLong match = replica.matchIndex(memberId);
    return match.isPresent() && match.getAsLong() >= READY_SHARE * replica.status().commitIndex();
  }
}
