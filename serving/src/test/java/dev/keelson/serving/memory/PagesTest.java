package dev.keelson.serving.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

  private static byte[] ones() {
    var array = new byte[ARRAY_BYTES];
    Arrays.fill(array, (byte) 1);
    return array;
  }
}
