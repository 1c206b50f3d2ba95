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

  /** To the client, as texts: a line feed ends one, and so does the end of all, which closes the connection. */
  AnswerStream answers();
}
