package dev.keelson.serving.http;

import java.nio.charset.StandardCharsets;

/** Handles requests that are not gRPC, of HTTP/1.1 and HTTP/2. Runs on the event loop; must not block. */
@FunctionalInterface
public interface HttpHandler {
  void handle(HttpCall call);

  /**
   * Decides by its head whether a request may go on that sends a large body; the call has none of it. Runs
   * {@code admitted}, from any thread, or answers the call, which ends the request. May take its time: meanwhile
   * nothing more is read.
   */
  default void checkAccess(HttpCall call, Runnable admitted) {
    admitted.run();
  }

  /** Answers a request whose body is larger than the limit; the body is not available. */
  default void refuseBody(HttpCall call) {
    call.respond(413, "text/plain; charset=utf-8", "413 Request Entity Too Large".getBytes(StandardCharsets.US_ASCII));
  }
}
