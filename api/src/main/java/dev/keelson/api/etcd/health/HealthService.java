package dev.keelson.api.etcd.health;

import dev.keelson.api.proto.health.HealthCheckRequest;
import dev.keelson.api.proto.health.HealthCheckResponse;
import dev.keelson.api.proto.health.HealthCheckResponse.ServingStatus;
import dev.keelson.api.proto.health.HealthGrpc;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * {@code grpc.health.v1.Health}: one service with an empty name, which is serving until the server stops. Thread-safe.
 *
 * <p>See https://github.com/grpc/grpc/blob/master/doc/health-checking.md.
 */
public final class HealthService extends HealthGrpc.HealthImplBase {
  private final AtomicReference<ServingStatus> status = new AtomicReference<>(ServingStatus.SERVING);
  private final Set<StreamObserver<HealthCheckResponse>> watchers = ConcurrentHashMap.newKeySet();

  @Override
  public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
    if (!request.getService().isEmpty()) {
      observer.onError(Status.NOT_FOUND.withDescription("unknown service").asRuntimeException());
      return;
    }
    observer.onNext(response(status.get()));
    observer.onCompleted();
  }

  @Override
  public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
    if (!request.getService().isEmpty()) {
      observer.onNext(response(ServingStatus.SERVICE_UNKNOWN));
      return;
    }
    if (observer instanceof ServerCallStreamObserver<HealthCheckResponse> call) {
      call.setOnCancelHandler(() -> watchers.remove(observer));
    }
    watchers.add(observer);
    observer.onNext(response(status.get()));
  }

  /** Reports NOT_SERVING to current watchers and all later checks. */
  public void stop() {
    status.set(ServingStatus.NOT_SERVING);
    watchers.forEach(watcher -> watcher.onNext(response(ServingStatus.NOT_SERVING)));
  }

  private static HealthCheckResponse response(ServingStatus status) {
    return HealthCheckResponse.newBuilder().setStatus(status).build();
  }
}
