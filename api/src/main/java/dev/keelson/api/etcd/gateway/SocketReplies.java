package dev.keelson.api.etcd.gateway;

import dev.keelson.serving.http.ResponseStream;
import io.grpc.Status;
import java.util.Arrays;

/** Responds over WebSocket: the same bodies as over HTTP, one message per line, without a status. */
record SocketReplies(ResponseStream answers) implements Replies {
  @Override
  public void send(byte[] body) {
    if (body.length > 0) {
      byte[] line = Arrays.copyOf(body, body.length + 1);
      line[body.length] = '\n';
      answers.write(line, () -> {});
    }
    answers.end();
  }

  @Override
  public ResponseStream begin() {
    return answers;
  }

  @Override
  public void sendError(Status why) {
    send(ErrorBody.unary(why));
  }

  @Override
  public void onDisconnect(Runnable disconnected) {
    answers.onDisconnect(disconnected);
  }
}
