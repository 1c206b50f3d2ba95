package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import dev.keelson.base.GoJson;
import dev.keelson.serving.grpc.InProcessCall;
import dev.keelson.serving.grpc.message.WireMessage;
import io.grpc.Status;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Writes the response of a unary call. The thread on which the service responds calls it. */
final class UnaryResponder implements InProcessCall.Caller {
  private final Replies replies;
  private final Descriptor type;
  private final Executor readers;
  private @Nullable WireMessage response;

  UnaryResponder(Replies replies, Descriptor type, Executor readers) {
    this.replies = replies;
    this.type = type;
    this.readers = readers;
  }

  @Override
  public void onResponse(InProcessCall<?, ?> from, WireMessage given) {
    response = given;
  }

  @Override
  public void ended(Status status) {
    var given = response;
    if (status.isOk() && given != null) {
      send(given);
      return;
    }
    if (given instanceof WireMessage.Chunked chunks) {
      readers.execute(chunks::close);
    }
    replies.sendError(status);
  }

  private void send(WireMessage given) {
    switch (given) {
      case WireMessage.Whole whole ->
          replies.send(ResponseJson.write(new GoJson(), ResponseJson.parse(type, whole)).bytes());
      case WireMessage.Chunked chunks -> new ChunkedResponse(chunks, type, replies.begin(), readers).start();
    }
  }
}
