package dev.keelson.api.etcd.gateway;

import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.ResponseStream;
import io.grpc.Status;
import java.util.List;

/** Responds to a POST request. */
record HttpReplies(HttpCall call) implements Replies {
  private static final String JSON = "application/json";
  private static final List<Header> FROM_GRPC = List.of(new Header("Grpc-Metadata-Content-Type", "application/grpc"));

  @Override
  public void send(byte[] body) {
    call.respond(200, JSON, body, FROM_GRPC);
  }

  @Override
  public ResponseStream begin() {
    return call.begin(200, JSON, FROM_GRPC);
  }

  @Override
  public void sendError(Status why) {
    call.respond(ErrorBody.httpStatus(why), JSON, ErrorBody.unary(why));
  }

  @Override
  public void onDisconnect(Runnable disconnected) {
    call.onDisconnect(disconnected);
  }
}
