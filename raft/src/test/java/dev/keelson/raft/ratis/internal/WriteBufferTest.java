package dev.keelson.raft.ratis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class WriteBufferTest {
  /** Released pages read as zeros. */
  @Test
  void entries_in_the_buffer_stay_and_the_rest_is_released() {
    byte[] ones = new byte[1 << 20];
    Arrays.fill(ones, (byte) 1);
    int written = 200_001;
    ByteBuffer buffer = ByteBuffer.allocateDirect(ones.length).put(ones).position(written);

    WriteBuffer.releaseUnused(buffer);

    assertEquals(0, buffer.get(ones.length / 2));
    assertEquals(ByteBuffer.wrap(ones, 0, written), buffer.flip());
  }
}
