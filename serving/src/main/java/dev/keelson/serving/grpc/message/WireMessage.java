package dev.keelson.serving.grpc.message;

import io.netty.buffer.ByteBuf;

/**
 * A response that writes its protobuf encoding directly into the network buffer.
 *
 * <p>A service method can respond with it if its response marshaller is a {@link WireMarshaller}.
 */
public sealed interface WireMessage permits WireMessage.Whole, WireMessage.Chunked {
  /** The exact number of bytes that will be written. */
  long wireSize();

  /** A message that is small enough to be written at once. */
  non-sealed interface Whole extends WireMessage {
    void writeTo(ByteBuf out);
  }

  /**
   * A message that is too large for memory: its size is known, and its bytes are created while the client reads them.
   *
   * <p>{@link #writeNext} is called on a reader thread (it may block on disk), by one thread at a time, and only when
   * the client can receive more. {@link #close} is called exactly once, also when the client disconnects.
   */
  non-sealed interface Chunked extends WireMessage, AutoCloseable {
    /** Appends the next chunk, about 64 KiB, to {@code out}. */
    void writeNext(ByteBuf out);

    @Override
    void close();
  }
}
