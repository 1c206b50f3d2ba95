package dev.keelson.api.etcd.cluster;

import dev.keelson.raft.LeaderQueries;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Routes a query for the leader to the handler of its type, which is its first byte. Thread-safe. */
public final class QueryRouter implements LeaderQueries {
  private final Map<Byte, LeaderQueries> handlers = new ConcurrentHashMap<>();

  /** Must be called before the replica starts. */
  public void add(Set<Byte> kinds, LeaderQueries handler) {
    kinds.forEach(kind -> handlers.put(kind, handler));
  }

  @Override
  public CompletableFuture<byte[]> respond(byte[] query) {
    LeaderQueries handler = query.length == 0 ? null : handlers.get(query[0]);
    return handler == null
        ? CompletableFuture.failedFuture(new IllegalArgumentException("unknown type of leader query"))
        : handler.respond(query);
  }
}
