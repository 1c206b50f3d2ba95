package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import dev.keelson.base.GoJson;
import dev.keelson.serving.grpc.InProcessCall;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.serving.http.ResponseStream;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Writes the responses of a streaming call, one line each. Thread-safe, because a timeout may end the call while the
 * service's thread writes a response.
 */
final class StreamResponder implements InProcessCall.Caller {
  private final Replies replies;
  private final Descriptor type;
  private @Nullable ResponseStream client;
  private boolean closed;

  StreamResponder(Replies replies, Descriptor type) {
    this.replies = replies;
    this.type = type;
  }

  @Override
  public synchronized void onResponse(InProcessCall<?, ?> from, WireMessage response) {
    var whole = switch (response) {
      case WireMessage.Whole held -> held;
      case WireMessage.Chunked chunks -> {
        chunks.close();
        throw new IllegalStateException("streaming calls do not support chunked responses");
      }
    };
    if (closed) {
      return;
    }
    var json = new GoJson().openObject().name("result");
    byte[] line = ResponseJson.write(json, ResponseJson.parse(type, whole)).closeObject().line();
    ensureStream(from).write(line, () -> from.markRead(whole.wireSize()));
  }

  private ResponseStream ensureStream(InProcessCall<?, ?> from) {
    var to = client;
    if (to == null) {
      to = replies.begin();
      to.onDisconnect(from::cancel);
      client = to;
    }
    return to;
  }

  @Override
  public synchronized void ended(Status status) {
    closed = true;
    var to = client;
    if (to != null) {
      if (!status.isOk()) {
        to.write(ErrorBody.streamEnd(status), () -> {});
      }
      to.end();
    } else if (status.isOk()) {
      replies.send(new byte[0]);
    } else {
      replies.sendError(status);
    }
  }
}
