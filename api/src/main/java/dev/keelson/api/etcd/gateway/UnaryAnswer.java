package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import dev.keelson.base.GoJson;
import dev.keelson.serving.grpc.InProcessCall;
import dev.keelson.serving.grpc.message.WireMessage;
import io.grpc.Status;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Writes the response of a unary call. The thread on which the service responds calls it. */
final class UnaryAnswer implements InProcessCall.Caller {
  private final Replies replies;
  private final Descriptor type;
  private final Executor readers;
  private @Nullable WireMessage answer;

  UnaryAnswer(Replies replies, Descriptor type, Executor readers) {
    this.replies = replies;
    this.type = type;
    this.readers = readers;
  }

  @Override
  public void answer(InProcessCall<?, ?> from, WireMessage given) {
    answer = given;
  }

  @Override
  public void ended(Status status) {
    var given = answer;
    if (status.isOk() && given != null) {
      send(given);
      return;
    }
    if (given instanceof WireMessage.Chunked chunks) {
      readers.execute(chunks::close);
    }
    replies.refusal(status);
  }

  private void send(WireMessage given) {
    switch (given) {
      case WireMessage.Whole whole ->
          replies.whole(Answers.write(new GoJson(), Answers.parse(type, whole)).bytes());
      case WireMessage.Chunked chunks -> new ChunkedAnswer(chunks, type, replies.begin(), readers).start();
    }
  }
}
