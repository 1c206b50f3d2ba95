package dev.keelson.serving.http;

import java.util.function.Consumer;

/** A connection that carries messages both ways (RFC 6455). */
public interface WebSocket {
  /**
   * Runs {@code consumer} on the event loop with the client's next message. Until one is requested, at most the first
   * frame of a message is read ahead, with what arrived in the same read. Pings and close frames are handled in any
   * case.
   */
  void next(Consumer<byte[]> consumer);

  /** Returns the stream to the client. Each line becomes a text message; ending the stream closes the connection. */
  ResponseStream responses();
}
