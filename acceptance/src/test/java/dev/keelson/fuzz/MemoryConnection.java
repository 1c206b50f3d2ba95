package dev.keelson.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;

/** A Netty connection in memory. Its buffers are on the heap, where allocations are counted, and must not leak. */
final class MemoryConnection extends AbstractByteBufAllocator {
  final EmbeddedChannel channel = new EmbeddedChannel();
  private final UnpooledByteBufAllocator heap = new UnpooledByteBufAllocator(false, true);

  MemoryConnection() {
    channel.config().setAllocator(this);
    channel.freezeTime();
  }

  /** Delivers the input in reads of that size, closes the connection, and returns what the server has sent. */
  byte[] exchange(byte[] input, int readBytes) {
    for (int at = 0; at < input.length && channel.isOpen(); at += readBytes) {
      int length = Math.min(readBytes, input.length - at);
      channel.writeInbound(heap.heapBuffer(length).writeBytes(input, at, length));
      channel.runPendingTasks();
    }
    var sent = new ByteArrayOutputStream();
    for (ByteBuf piece = channel.readOutbound(); piece != null; piece = channel.readOutbound()) {
      sent.writeBytes(ByteBufUtil.getBytes(piece));
      piece.release();
    }
    var _ = channel.pipeline().firstContext() == null ? channel.close() : channel.pipeline().firstContext().close();
    channel.finishAndReleaseAll();
    assertEquals(0, heap.metric().usedHeapMemory(), "bytes in buffers that were not released");
    return sent.toByteArray();
  }

  /** A small size of reads that depends on the input, so that messages are split at all places. */
  static int smallReads(byte[] input) {
    return 1 + input.length % 7 + input.length / 32;
  }

  @Override
  protected ByteBuf newHeapBuffer(int capacity, int capacityMax) {
    return heap.heapBuffer(capacity, capacityMax);
  }

  @Override
  protected ByteBuf newDirectBuffer(int capacity, int capacityMax) {
    return heap.heapBuffer(capacity, capacityMax);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return false;
  }
}
