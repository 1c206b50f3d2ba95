package dev.keelson.api.etcd.kv;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.Limits;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.etcd.call.UnaryHandler;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.store.RangeOutcome;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.command.RangeQuery;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code KV.Range}, which never writes to the log. */
final class Range implements UnaryHandler<RangeRequest, WireMessage> {
  private final Store store;
  private final Reads reads;
  private final Headers headers;

  Range(Store store, Reads reads, Headers headers) {
    this.store = store;
    this.reads = reads;
    this.headers = headers;
  }

  @Override
  public CompletableFuture<WireMessage> handle(RangeRequest request) {
    Optional<EtcdError> error = RequestValidation.validate(request);
    if (error.isPresent()) {
      return Unary.refused(error.get());
    }
    RangeQuery query = Commands.query(request);
    return reads.read(request.getSerializable(), () -> read(query));
  }

  private WireMessage read(RangeQuery query) {
    try (View view = store.view()) {
      return switch (view.range(query, Limits.RANGE_HELD_BYTES_MAX)) {
        case RangeOutcome.Held(var result) -> BufferedRange.of(header(result.revision()), result);
        case RangeOutcome.Streamed(var cursor) -> new StreamedRange(header(cursor.summary().revision()), cursor);
        case RangeOutcome.Refused(var refusal) -> throw Errors.of(refusal).exception();
      };
    }
  }

  private byte[] header(long revision) {
    return headers.at(revision).toByteArray();
  }
}
