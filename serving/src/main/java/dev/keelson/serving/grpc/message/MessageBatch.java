package dev.keelson.serving.grpc.message;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive messages of a call that share one buffer. For a small message, a buffer and a write of its own cost more
 * than its encoding. Only the connection's event loop uses it.
 */
final class MessageBatch {
  private final List<WireMessage.Whole> messages = new ArrayList<>();
  private long bytes;

  boolean isEmpty() {
    return messages.isEmpty();
  }

  boolean hasRoomFor(WireMessage.Whole message) {
    return bytes + GrpcLimits.PREFIX_BYTES + message.wireSize() <= GrpcLimits.BATCH_BYTES_MAX;
  }

  void add(WireMessage.Whole message) {
    messages.add(message);
    bytes += GrpcLimits.PREFIX_BYTES + message.wireSize();
  }

  void clear() {
    messages.clear();
    bytes = 0;
  }

  /** Encodes the messages with their prefixes, and empties the batch even if that fails. */
  ByteBuf take(ByteBufAllocator allocator) {
    try {
      return encode(allocator.buffer(Math.toIntExact(bytes)));
    } finally {
      clear();
    }
  }

  private ByteBuf encode(ByteBuf out) {
    try {
      for (var message : messages) {
        int size = Math.toIntExact(message.wireSize());
        int start = out.writeByte(0).writeInt(size).writerIndex();
        message.writeTo(out);
        checkSize(size, out.writerIndex() - start);
      }
      return out;
    } catch (RuntimeException | OutOfMemoryError broken) {
      out.release();
      throw broken;
    }
  }

  private static void checkSize(int promised, int written) {
    if (written != promised) {
      throw new IllegalStateException("a message announced " + promised + " bytes but wrote " + written);
    }
  }
}
