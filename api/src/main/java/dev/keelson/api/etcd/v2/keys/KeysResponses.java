package dev.keelson.api.etcd.v2.keys;

import dev.keelson.api.etcd.v2.text.JsonResponses;
import dev.keelson.raft.RaftStatus;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Writes the responses of {@code /v2/keys}. Thread-safe. */
final class KeysResponses {
  private final Header clusterId;
  private final Supplier<RaftStatus> raft;

  /** Cached, because the headers change only with a write. */
  private final AtomicReference<CachedHeaders> last = new AtomicReference<>(new CachedHeaders(-1, -1, -1, List.of()));

  private record CachedHeaders(long index, long raftIndex, long raftTerm, List<Header> headers) {}

  KeysResponses(String clusterId, Supplier<RaftStatus> raft) {
    this.clusterId = new Header(JsonResponses.CLUSTER_ID, clusterId);
    this.raft = raft;
  }

  /** Returns the headers with the tree's index and the current Raft index and term. */
  List<Header> headers(long index) {
    var now = raft.get();
    var cached = last.get();
    if (cached.index != index || cached.raftIndex != now.commitIndex() || cached.raftTerm != now.term()) {
      cached = new CachedHeaders(index, now.commitIndex(), now.term(), List.of(
          clusterId,
          treeIndex(index),
          new Header("X-Raft-Index", Long.toString(now.commitIndex())),
          new Header("X-Raft-Term", Long.toString(now.term()))));
      last.set(cached);
    }
    return cached.headers;
  }

  void success(HttpCall call, int status, long index, byte[] body) {
    JsonResponses.json(call, status, body, headers(index));
  }

  void refuse(HttpCall call, KeysError error) {
    JsonResponses.json(call, error.status(), error.body(), List.of(clusterId, treeIndex(error.index())));
  }

  private static Header treeIndex(long index) {
    return new Header("X-Etcd-Index", Long.toUnsignedString(index));
  }
}
