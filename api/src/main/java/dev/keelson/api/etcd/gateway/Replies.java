package dev.keelson.api.etcd.gateway;

import dev.keelson.serving.http.ResponseStream;
import io.grpc.Status;

/** Sends the responses of a call to the client. Exactly one of the methods that respond must be called. */
interface Replies {
  void send(byte[] body);

  ResponseStream begin();

  void sendError(Status why);

  /** Runs {@code disconnected} when the client disconnects before the response. */
  void onDisconnect(Runnable disconnected);
}
