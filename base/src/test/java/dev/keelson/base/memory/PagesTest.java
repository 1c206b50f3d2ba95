package dev.keelson.base.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PagesTest {
  private static final int ARRAY_BYTES = 256 << 10;

  private final Pages pages = new Pages();

  /** Released pages read as zeros, so ones show what has stayed. */
  @Test
  void only_pages_inside_the_array_are_released() {
    var arrays = IntStream.range(0, 21).mapToObj(_ -> ones()).toList();
    long zeros = 0;
    for (int i = 1; i < arrays.size(); i += 2) {
      byte[] array = arrays.get(i);
      pages.release(array);
      zeros += IntStream.range(0, array.length).filter(at -> array[at] == 0).count();
    }
    assertTrue(zeros > 4L * ARRAY_BYTES, zeros + " bytes were released");
    for (int i = 0; i < arrays.size(); i += 2) {
      assertArrayEquals(ones(), arrays.get(i));
    }
  }

  @Test
  void a_direct_buffer_keeps_the_bytes_before_its_position() {
    var buffer = ByteBuffer.allocateDirect(ARRAY_BYTES).put(ones());
    pages.release(buffer.position(ARRAY_BYTES - 1));
    pages.release(buffer.position(70_001));
    var after = new byte[ARRAY_BYTES];
    buffer.get(0, after);
    assertArrayEquals(Arrays.copyOf(ones(), 70_001), Arrays.copyOf(after, 70_001));
    assertTrue(IntStream.range(0, ARRAY_BYTES).filter(at -> after[at] == 0).count() >= 64 << 10);
  }

  private static byte[] ones() {
    var array = new byte[ARRAY_BYTES];
    Arrays.fill(array, (byte) 1);
    return array;
  }
}
