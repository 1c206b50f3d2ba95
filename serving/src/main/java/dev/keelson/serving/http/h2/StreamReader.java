package dev.keelson.serving.http.h2;

import io.netty.buffer.ByteBuf;

/** Receives what a client sends on one stream. Called on the event loop only. */
public interface StreamReader {
  /**
   * Receives a chunk of the body, which is valid only during the call. Its bytes count against the client's window
   * until {@link Stream#consumed} gives them back.
   *
   * @param last whether the client sends nothing after this chunk
   */
  void received(ByteBuf chunk, boolean last);

  /** Reports that the stream has ended: normally, by a reset, or with its connection. */
  void closed();

  /**
   * Fails the stream if its client is too slow to finish a request.
   *
   * @param beforeNanos a time of {@link Stream#nanos}; requests that began later are not checked
   * @param lowMemory whether the server is short of memory, so that streams without a first message fail too
   */
  default void failIfStalled(long beforeNanos, boolean lowMemory) {}

  /** Ends the stream if it is endless, because the server is shutting down. */
  void drain();
}
