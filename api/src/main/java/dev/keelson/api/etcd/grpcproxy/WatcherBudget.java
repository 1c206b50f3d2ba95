package dev.keelson.api.etcd.grpcproxy;

import dev.keelson.api.proto.etcd.WatchCreateRequest;
import java.util.Optional;

/** Limits the memory of all watchers. One stream may use half of it. Only the watch loop uses it. */
final class WatcherBudget {
  /** The estimated size of a watcher, including the stream to a member that each watcher has at times. */
  private static final long WATCHER_BYTES = 4 << 10;

  private final long bytesMax;
  private long total;

  WatcherBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  Share newShare() {
    return new Share();
  }

  private static long bytes(WatchCreateRequest request) {
    return WATCHER_BYTES + request.getSerializedSize();
  }

  /** The memory that the watchers of one stream hold. */
  final class Share {
    private long held;

    /** Counts a watcher, or returns why it does not fit. */
    Optional<String> reserve(WatchCreateRequest request) {
      long bytes = bytes(request);
      if (held + bytes > bytesMax / 2) {
        return refusal("on this stream", bytesMax / 2);
      }
      if (total + bytes > bytesMax) {
        return refusal("in total", bytesMax);
      }
      held += bytes;
      total += bytes;
      return Optional.empty();
    }

    void release(WatchCreateRequest request) {
      held -= bytes(request);
      total -= bytes(request);
    }

    void releaseAll() {
      total -= held;
      held = 0;
    }

    private static Optional<String> refusal(String where, long limit) {
      return Optional.of("grpc-proxy: too many watchers " + where + " (at most " + limit / WATCHER_BYTES
          + ", fewer with long keys); cancel some, or raise the proxy's KEELSON_HEAP");
    }
  }
}
