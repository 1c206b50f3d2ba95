package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import dev.keelson.base.GoJson;
import dev.keelson.serving.grpc.InProcessCall;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.serving.http.AnswerStream;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Writes the responses of a streaming call, one line each. Thread-safe, because a timeout may end the call while the
 * service's thread writes a response.
 */
final class StreamAnswer implements InProcessCall.Caller {
  private final Replies replies;
  private final Descriptor type;
  private @Nullable AnswerStream client;
  private boolean over;

  StreamAnswer(Replies replies, Descriptor type) {
    this.replies = replies;
    this.type = type;
  }

  @Override
  public synchronized void answer(InProcessCall<?, ?> from, WireMessage answer) {
    var whole = switch (answer) {
      case WireMessage.Whole held -> held;
      case WireMessage.Chunked chunks -> {
        chunks.close();
        throw new IllegalStateException("streaming calls do not support chunked responses");
      }
    };
    if (over) {
      return;
    }
    var json = new GoJson().openObject().name("result");
    byte[] line = Answers.write(json, Answers.parse(type, whole)).closeObject().line();
    begun(from).write(line, () -> from.taken(whole.wireSize()));
  }

  private AnswerStream begun(InProcessCall<?, ?> from) {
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
    over = true;
    var to = client;
    if (to != null) {
      if (!status.isOk()) {
        to.write(ErrorBody.last(status), () -> {});
      }
      to.end();
    } else if (status.isOk()) {
      replies.whole(new byte[0]);
    } else {
      replies.refusal(status);
    }
  }
}
