package dev.keelson.etcdctl.grpc;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reassembles length-prefixed gRPC messages from DATA frames. Only the call's receiving thread uses it. */
final class MessageJoiner {
  private static final int PREFIX_BYTES = 5;

  private final int bytesMax;
  private ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);
  private @Nullable ByteBuffer message;
  private ByteBuffer frame = ByteBuffer.allocate(0);

  MessageJoiner(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Adds the payload of a DATA frame. Call it only after {@link #next()} has returned null. */
  void add(ByteBuffer data) {
    frame = data;
  }

  @Nullable ByteBuffer next() throws RpcException {
    if (message == null) {
      move(frame, prefix);
      if (prefix.hasRemaining()) {
        return null;
      }
      prefix.flip();
      message = allocateMessage();
      prefix = ByteBuffer.allocate(PREFIX_BYTES);
    }
    move(frame, message);
    if (message.hasRemaining()) {
      return null;
    }
    var whole = message.flip();
    message = null;
    return whole;
  }

  private ByteBuffer allocateMessage() throws RpcException {
    if (prefix.get() != 0) {
      throw new RpcException(StatusCode.INTERNAL,
          "the server sent a compressed message, but compression was not negotiated");
    }
    var length = prefix.getInt();
    if (length < 0 || length > bytesMax) {
      throw new RpcException(
          StatusCode.RESOURCE_EXHAUSTED,
          "grpc: received message larger than max (" + Integer.toUnsignedString(length) + " vs. " + bytesMax + ")");
    }
    return ByteBuffer.allocate(length);
  }

  private static void move(ByteBuffer from, ByteBuffer to) {
    var length = Math.min(from.remaining(), to.remaining());
    to.put(to.position(), from, from.position(), length);
    to.position(to.position() + length);
    from.position(from.position() + length);
  }
}
