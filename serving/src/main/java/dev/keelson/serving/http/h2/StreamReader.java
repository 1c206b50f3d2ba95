package dev.keelson.serving.http.h2;

import io.netty.buffer.ByteBuf;

/** Receives what a client sends on one stream. Called on the event loop only. */
public interface StreamReader {
  /**
   * A piece of the body. {@code piece} is lent for the call. Its bytes count against the client's window until
   * {@link Stream#consumed} gives them back.
   *
   * @param last the client sends nothing after this piece
   */
  void received(ByteBuf piece, boolean last);

  /**
   * The stream has ended, for whatever reason: both sides said all, one of them reset it, or the connection is gone.
   */
  void closed();

  /**
   * Ends the stream when the client began something before that time and has not sent the rest.
   *
   * @param beforeNanos on {@link Stream#nanos}
   * @param scarce whether streams that wait for a first word are in the way of others
   */
  default void hurry(long beforeNanos, boolean scarce) {}

  /** The server wants to stop: what would go on for ever ends now. */
  void drain();
}
