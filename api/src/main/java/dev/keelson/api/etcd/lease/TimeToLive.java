package dev.keelson.api.etcd.lease;

import com.google.protobuf.UnsafeByteOperations;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.UnaryHandler;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveRequest;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveResponse;
import dev.keelson.store.View;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Lease;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code Lease.LeaseTimeToLive}: gets the remaining TTL from the leader, and the rest from the local store. */
final class TimeToLive implements UnaryHandler<LeaseTimeToLiveRequest, LeaseTimeToLiveResponse> {
  private static final long UNKNOWN = -1;

  private final Backend backend;
  private final Duration timeout;

  TimeToLive(Backend backend, Duration timeout) {
    this.backend = backend;
    this.timeout = timeout;
  }

  @Override
  public CompletableFuture<LeaseTimeToLiveResponse> handle(LeaseTimeToLiveRequest request) {
    byte[] query = LeaseQuery.encode(new LeaseQuery.Remaining(request.getID()));
    var replicated = backend.reads().linearizable(() -> readLocal(request));
    return backend.replica().queryLeader(query, timeout)
        .thenCombine(replicated, (remaining, response) -> response(response, LeaseQuery.decodeSeconds(remaining)));
  }

  private LeaseTimeToLiveResponse.Builder readLocal(LeaseTimeToLiveRequest request) {
    try (View view = backend.store().view()) {
      var response = LeaseTimeToLiveResponse.newBuilder()
          .setHeader(backend.headers().at(view.revision()))
          .setID(request.getID());
      Optional<Lease> lease = view.lease(request.getID());
      lease.ifPresent(known -> response.setGrantedTTL(known.ttlSeconds()));
      if (request.getKeys()) {
        for (Bytes key : view.leaseKeys(request.getID())) {
          response.addKeys(UnsafeByteOperations.unsafeWrap(key.array()));
        }
      }
      return response;
    }
  }

  /** Reports an unknown lease if either the leader or this member has seen it end. */
  private static LeaseTimeToLiveResponse response(LeaseTimeToLiveResponse.Builder replicated, long seconds) {
    if (seconds == UNKNOWN || replicated.getGrantedTTL() == 0) {
      return replicated.clearGrantedTTL().clearKeys().setTTL(UNKNOWN).build();
    }
    return replicated.setTTL(seconds).build();
  }
}
