package dev.keelson.serving.http;

import java.nio.charset.StandardCharsets;

/** Handles requests that are not gRPC, of HTTP/1.1 and HTTP/2. Runs on the event loop; must not block. */
@FunctionalInterface
public interface HttpHandler {
  void handle(HttpCall call);

  /**
   * Authorizes a request from its headers before its large body is read. Either runs {@code admitted}, on any thread,
   * or responds to the call, which rejects the request. The decision may be asynchronous; nothing is read meanwhile.
   */
  default void checkAccess(HttpCall call, Runnable admitted) {
    admitted.run();
  }

  /** The limit for the body of an HTTP/2 request with this undecoded target; {@code usual} is the server's. */
  default int bodyBytesMax(CharSequence target, int usual) {
    return usual;
  }

  /** Answers a request whose body is larger than the limit; the body is not available. */
  default void refuseBody(HttpCall call) {
    call.respond(413, "text/plain; charset=utf-8", "413 Request Entity Too Large".getBytes(StandardCharsets.US_ASCII));
  }
}
