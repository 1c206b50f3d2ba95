package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.Errors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the single request of a call until its permission check succeeds. The transport calls it serially. The service
 * receives the request on the thread that completes the check.
 */
public final class PermittedCall<Q> extends ServerCall.Listener<Q> {
  private final ServerCall<Q, ?> call;
  private final ServerCall.Listener<Q> service;
  private final Function<Q, CompletableFuture<Void>> checkPermission;
  private @Nullable Q request;
  private boolean tooMany;

  /** @param checkPermission fails when the request is not permitted */
  public PermittedCall(ServerCall<Q, ?> call, ServerCall.Listener<Q> service, Function<Q,
  CompletableFuture<Void>> checkPermission) {
    this.call = call;
    this.service = service;
    this.checkPermission = checkPermission;
  }

  /** A second request fails the call. The service must see neither request, because neither has been checked. */
  @Override
  public void onMessage(Q message) {
    if (request == null) {
      request = message;
    } else {
      tooMany = true;
      call.close(Status.INTERNAL.withDescription("Too many requests"), new Metadata());
    }
  }

  @Override
  public void onHalfClose() {
    if (tooMany) {
      return;
    }
    Q received = request;
    if (received == null) {
      service.onHalfClose();
      return;
    }
    var _ = checkPermission.apply(received).whenComplete((_, refused) -> {
      if (refused == null) {
        service.onMessage(received);
        service.onHalfClose();
      } else {
        call.close(Errors.status(refused), new Metadata());
      }
    });
  }

  @Override
  public void onCancel() {
    service.onCancel();
  }

  @Override
  public void onComplete() {
    service.onComplete();
  }

  @Override
  public void onReady() {
    service.onReady();
  }
}
