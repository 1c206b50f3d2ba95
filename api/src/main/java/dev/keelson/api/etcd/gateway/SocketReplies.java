package dev.keelson.api.etcd.gateway;

import dev.keelson.serving.http.AnswerStream;
import io.grpc.Status;
import java.util.Arrays;

/** Responds over WebSocket: the same bodies as over HTTP, one message per line, without a status. */
record SocketReplies(AnswerStream answers) implements Replies {
  @Override
  public void whole(byte[] body) {
    if (body.length > 0) {
      byte[] line = Arrays.copyOf(body, body.length + 1);
      line[body.length] = '\n';
      answers.write(line, () -> {});
    }
    answers.end();
  }

  @Override
  public AnswerStream begin() {
    return answers;
  }

  @Override
  public void refusal(Status why) {
    whole(ErrorBody.whole(why));
  }

  @Override
  public void onDisconnect(Runnable disconnected) {
    answers.onDisconnect(disconnected);
  }
}
