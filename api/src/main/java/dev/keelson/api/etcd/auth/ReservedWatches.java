package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.watch.CreateCheck;
import dev.keelson.api.proto.etcd.WatchRequest;
import io.grpc.ForwardingServerCallListener;
import io.grpc.ServerCall;
import org.jspecify.annotations.Nullable;

/**
 * Delays a stream's first request to watch reserved keys until the guard has identified the client. The transport calls
 * it serially; delayed events resume on the guard's thread.
 */
final class ReservedWatches<Q> extends ForwardingServerCallListener<Q> {
  private final ServerCall<Q, ?> call;
  private final ServerCall.Listener<Q> service;
  private final RemoteGuard guard;
  private volatile @Nullable DeferredListener<Q> deferred;

  ReservedWatches(ServerCall<Q, ?> call, ServerCall.Listener<Q> service, RemoteGuard guard) {
    this.call = call;
    this.service = service;
    this.guard = guard;
  }

  @Override
  protected ServerCall.Listener<Q> delegate() {
    var delayed = deferred;
    return delayed == null ? service : delayed;
  }

  @Override
  public void onMessage(Q message) {
    if (deferred == null && message instanceof WatchRequest request && request.hasCreateRequest()
        && guard.isReserved(CreateCheck.range(request.getCreateRequest()))) {
      var delayed = new DeferredListener<>(call);
      deferred = delayed;
      var _ = guard.hasFullAccess(call.getAttributes()).thenRun(() -> delayed.begin(() -> service));
    }
    super.onMessage(message);
  }
}
