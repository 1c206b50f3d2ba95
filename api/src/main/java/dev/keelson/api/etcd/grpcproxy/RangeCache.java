package dev.keelson.api.etcd.grpcproxy;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.base.time.Time;
import dev.keelson.serving.metrics.Family;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches responses to serializable range requests. As an interceptor, it drops the entries that a call through this
 * proxy may have outdated. Other writes and token expiry take effect when an entry expires. Thread-safe.
 */
final class RangeCache implements ClientInterceptor {
  static final Duration AGE_MAX = Duration.ofSeconds(5);
  /** etcd has the same limit. */
  private static final int ENTRIES_MAX = 2048;
  /** The limit in serialized bytes. With small keys, the objects take several times as much. */
  private static final int BYTES_MAX = 8 << 20;
  private static final int ENTRY_BYTES_MAX = 1 << 20;
  /** Calls that change keys or permissions without naming the keys. */
  private static final Set<String> CLEARING = Set.of("Compact", "LeaseRevoke", "Lock", "Unlock", "Campaign", "Proclaim",
      "Resign", "AuthEnable", "UserDelete", "UserChangePassword", "UserRevokeRole", "RoleDelete",
      "RoleGrantPermission", "RoleRevokePermission");

  /** A response is only reused for the credentials that it was read with. */
  private record Key(String credentials, RangeRequest request) {}

  /** Compared by identity, so that a response never replaces the entry of a later request. */
  private static final class Slot {
    private final KeyRange range;
    private final long startNanos;
    private @Nullable RangeResponse response;
    private int bytes;

    Slot(KeyRange range, long startNanos, int bytes) {
      this.range = range;
      this.startNanos = startNanos;
      this.bytes = bytes;
    }
  }

  private final Time time;
  /** Oldest first. An entry exists from the start of its read, so that a write during the read removes it. */
  private final SequencedMap<Key, Slot> entries = new LinkedHashMap<>();
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  private long bytes;

  RangeCache(Time time) {
    this.time = time;
  }

  CompletableFuture<RangeResponse> range(
      String credentials, RangeRequest request, Supplier<CompletableFuture<RangeResponse>> read) {
    if (!request.getSerializable()) {
      return read.get();
    }
    var key = new Key(credentials, request);
    Slot slot = slot(key);
    Optional<RangeResponse> cached = response(slot);
    (cached.isPresent() ? hits : misses).increment();
    return cached.map(CompletableFuture::completedFuture).orElseGet(() -> read.get().thenApply(response -> {
      fill(key, slot, response);
      return response;
    }));
  }

  private synchronized Slot slot(Key key) {
    long now = time.monotonicNanos();
    while (!entries.isEmpty() && now - entries.firstEntry().getValue().startNanos >= AGE_MAX.toNanos()) {
      evictOldest();
    }
    Slot slot = entries.get(key);
    if (slot == null) {
      var request = key.request;
      slot = new Slot(keys(request.getKey(), request.getRangeEnd()), now,
          2 * request.getSerializedSize() + key.credentials.length());
      entries.put(key, slot);
      grow(slot.bytes);
    }
    return slot;
  }

  private synchronized Optional<RangeResponse> response(Slot slot) {
    return Optional.ofNullable(slot.response);
  }

  private synchronized void fill(Key key, Slot slot, RangeResponse response) {
    int size = response.getSerializedSize();
    if (slot.equals(entries.get(key)) && slot.response == null && size <= ENTRY_BYTES_MAX) {
      slot.response = response;
      slot.bytes += size;
      grow(size);
    }
  }

  private void grow(int added) {
    bytes += added;
    while (bytes > BYTES_MAX || entries.size() > ENTRIES_MAX) {
      evictOldest();
    }
  }

  private void evictOldest() {
    bytes -= entries.pollFirstEntry().getValue().bytes;
  }

  private synchronized void invalidate(List<KeyRange> written) {
    for (var slots = entries.values().iterator(); slots.hasNext(); ) {
      Slot slot = slots.next();
      if (written.stream().anyMatch(range -> range.contains(slot.range.from()) || slot.range.contains(range.from()))) {
        bytes -= slot.bytes;
        slots.remove();
      }
    }
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    boolean clears = CLEARING.contains(String.valueOf(method.getBareMethodName()));
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      private volatile List<KeyRange> written = List.of();

      @Override
      public void sendMessage(Q request) {
        written = clears ? List.of(KeyRange.ALL) : writtenBy(Objects.requireNonNull(request)).toList();
        super.sendMessage(request);
      }

      @Override
      public void start(Listener<A> responses, Metadata headers) {
        super.start(new SimpleForwardingClientCallListener<>(responses) {
          @Override
          public void onClose(Status status, Metadata trailers) {
            if (!written.isEmpty()) { // also after an error, which may have come after the write
              invalidate(written);
            }
            super.onClose(status, trailers);
          }
        }, headers);
      }
    };
  }

  private static Stream<KeyRange> writtenBy(Object request) {
    return switch (request) {
      case PutRequest put -> Stream.of(keys(put.getKey(), ByteString.EMPTY));
      case DeleteRangeRequest delete -> Stream.of(keys(delete.getKey(), delete.getRangeEnd()));
      case TxnRequest txn ->
          Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream()).flatMap(RangeCache::writtenBy);
      case RequestOp operation when operation.hasRequestPut() -> writtenBy(operation.getRequestPut());
      case RequestOp operation when operation.hasRequestDeleteRange() -> writtenBy(operation.getRequestDeleteRange());
      case RequestOp operation when operation.hasRequestTxn() -> writtenBy(operation.getRequestTxn());
      default -> Stream.of();
    };
  }

  private static KeyRange keys(ByteString key, ByteString end) {
    return KeyRange.of(Bytes.wrap(key.toByteArray()), Bytes.wrap(end.toByteArray()));
  }

  private synchronized long size() {
    return entries.values().stream().filter(slot -> slot.response != null).count();
  }

  List<Family> families() {
    return List.of(
        Family.gauge("etcd_grpc_proxy_cache_keys_total", "Number of cached responses.", this::size),
        Family.gauge("etcd_grpc_proxy_cache_hits_total", "Serializable ranges served from the cache.", hits::sum),
        Family.gauge("etcd_grpc_proxy_cache_misses_total", "Serializable ranges sent to a member.", misses::sum));
  }
}
