package dev.keelson.api.etcd.lease;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.LeaderLoss;
import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.LeaseKeepAliveResponse;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One {@code Lease.LeaseKeepAlive} stream. Each request gets one response, in order; several may be in flight to the
 * leader. After the client's half-close, the stream ends with the last response.
 *
 * <p>Messages arrive on the event loop. Everything is sent by the steps of {@link OrderedSteps}, which also own the
 * fields.
 */
final class KeepAliveStream extends ServerCall.Listener<LeaseKeepAliveRequest> {
  private final ServerCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> call;
  private final Backend backend;
  private final Duration timeout;
  private final LeaderLoss leaderLoss;
  private final Function<LeaseKeepAliveRequest, CompletableFuture<Void>> checkPermission;
  private final Runnable leaderLost;
  private final OrderedSteps order = new OrderedSteps();
  private int responsesSent;
  private boolean closed;

  KeepAliveStream(
      ServerCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> call,
      Backend backend,
      Duration timeout,
      LeaderLoss leaderLoss,
      Function<LeaseKeepAliveRequest, CompletableFuture<Void>> checkPermission) {
    this.call = call;
    this.backend = backend;
    this.timeout = timeout;
    this.leaderLoss = leaderLoss;
    this.checkPermission = checkPermission;
    this.leaderLost = () -> end(EtcdError.NO_LEADER.status());
  }

  ServerCall.Listener<LeaseKeepAliveRequest> start(Metadata metadata) {
    call.sendHeaders(new Metadata());
    call.request(Limits.RENEWALS_IN_FLIGHT_MAX);
    leaderLoss.add(metadata, leaderLost);
    return this;
  }

  @Override
  public void onMessage(LeaseKeepAliveRequest request) {
    Headers headers = backend.headers();
    var response = LeaseKeepAliveResponse.newBuilder() // as in etcd, the header predates the renewal
        .setHeader(headers.at(backend.store().revision()))
        .setID(request.getID());
    byte[] query = LeaseQuery.encode(new LeaseQuery.Renew(request.getID()));
    CompletableFuture<byte[]> leaderResponse =
        checkPermission.apply(request).thenCompose(_ -> backend.replica().queryLeader(query, timeout));
    order.add(leaderResponse, () -> respond(response, leaderResponse));
  }

  @Override
  public void onHalfClose() {
    end(Status.OK);
  }

  @Override
  public void onReady() {
    order.add(this::requestMore);
  }

  @Override
  public void onCancel() {
    order.add(() -> closed = true);
    leaderLoss.remove(leaderLost);
  }

  @Override
  public void onComplete() {
    leaderLoss.remove(leaderLost);
  }

  private void respond(LeaseKeepAliveResponse.Builder response, CompletableFuture<byte[]> leaderResponse) {
    if (closed) {
      return;
    }
    if (leaderResponse.isCompletedExceptionally()) {
      close(Errors.status(leaderResponse.exceptionNow()));
      return;
    }
    call.sendMessage(response.setTTL(LeaseQuery.decodeSeconds(leaderResponse.resultNow())).build());
    responsesSent++;
    requestMore();
  }

  /** Reads the next request after each response, if the client reads the responses. */
  private void requestMore() {
    if (!closed && responsesSent > 0 && call.isReady()) {
      call.request(responsesSent);
      responsesSent = 0;
    }
  }

  private void end(Status status) {
    order.add(() -> close(status));
  }

  private void close(Status status) {
    if (!closed) {
      closed = true;
      call.close(status, new Metadata());
    }
  }
}
