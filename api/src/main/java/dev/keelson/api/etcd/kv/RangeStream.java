package dev.keelson.api.etcd.kv;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.RangeStreamResponse;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves one call of {@code KV.RangeStream}. The event loop receives the request. Reader threads read and send each
 * chunk, but only when the client can receive it.
 */
final class RangeStream extends ServerCall.Listener<RangeRequest> {
  private final ServerCall<RangeRequest, RangeStreamResponse> call;
  private final Backend backend;
  /** Set while the next chunk waits for the client. The thread that takes it out reads that chunk. */
  private final AtomicReference<@Nullable RangeChunks> waiting = new AtomicReference<>();
  private @Nullable RangeRequest request;
  private int requests;

  private RangeStream(ServerCall<RangeRequest, RangeStreamResponse> call, Backend backend) {
    this.call = call;
    this.backend = backend;
  }

  static ServerMethodDefinition<RangeRequest, RangeStreamResponse> define(Backend backend) {
    return ServerMethodDefinition.create(KVGrpc.getRangeStreamMethod(), (call, _) -> {
      call.request(2); // one message, and space to notice a second one
      return new RangeStream(call, backend);
    });
  }

  @Override
  public void onMessage(RangeRequest message) {
    request = message;
    if (++requests > 1) {
      close(Status.INTERNAL.withDescription("Too many requests"));
    }
  }

  @Override
  public void onHalfClose() {
    RangeRequest range = request;
    if (range == null) {
      close(Status.INTERNAL.withDescription("Half-closed without a request"));
    } else if (requests == 1) {
      refusal(range).ifPresentOrElse(this::close, () -> {
        backend.work().countRange();
        var chunks = new RangeChunks(backend.store(), backend.headers(), Commands.query(range));
        read(chunks, () -> backend.reads().read(range.getSerializable(), () -> {
          RangeResponse first = chunks.next();
          call.sendHeaders(new Metadata());
          return first;
        }));
      });
    }
  }

  @Override
  public void onReady() {
    RangeChunks chunks = call.isReady() ? waiting.getAndSet(null) : null;
    if (chunks != null) {
      read(chunks, () -> backend.reads().serializable(chunks::next));
    }
  }

  private static Optional<Status> refusal(RangeRequest range) {
    Optional<EtcdError> invalid = RequestValidation.validate(range);
    if (invalid.isPresent()) {
      return invalid.map(EtcdError::status);
    }
    if (range.getSortOrder() != RangeRequest.SortOrder.NONE && (range.getSortOrder() != RangeRequest.SortOrder.ASCEND
        || range.getSortTarget() != RangeRequest.SortTarget.KEY)) {
      return Optional.of(Status.UNIMPLEMENTED.withDescription("RangeStream does not support custom sort orders"));
    }
    if (range.getMinModRevision() != 0 || range.getMaxModRevision() != 0 || range.getMinCreateRevision() != 0
        || range.getMaxCreateRevision() != 0) {
      return Optional.of(Status.UNIMPLEMENTED.withDescription("RangeStream does not support revision filters"));
    }
    return Optional.empty();
  }

  private void read(RangeChunks chunks, Supplier<CompletableFuture<RangeResponse>> reading) {
    try {
      var _ = reading.get().thenAccept(chunk -> send(chunks, chunk)).exceptionally(failure -> {
        close(Errors.status(failure));
        return null;
      });
    } catch (StatusRuntimeException overloaded) {
      close(overloaded.getStatus());
    }
  }

  private void send(RangeChunks chunks, RangeResponse chunk) {
    if (call.isCancelled()) {
      return;
    }
    call.sendMessage(RangeStreamResponse.newBuilder().setRangeResponse(chunk).build());
    if (chunk.hasHeader()) {
      close(Status.OK);
    } else {
      waiting.set(chunks);
      onReady();
    }
  }

  private void close(Status status) {
    call.close(status, new Metadata());
  }
}
