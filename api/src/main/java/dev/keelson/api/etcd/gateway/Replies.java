package dev.keelson.api.etcd.gateway;

import dev.keelson.serving.http.AnswerStream;
import io.grpc.Status;

/** Sends the responses of a call to the client. Exactly one of the methods that respond must be called. */
interface Replies {
  void whole(byte[] body);

  AnswerStream begin();

  void refusal(Status why);

  /** Runs {@code disconnected} when the client disconnects before the response. */
  void onDisconnect(Runnable disconnected);
}
