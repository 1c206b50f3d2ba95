package org.apache.ratis.util;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.zip.Checksum;
import org.junit.jupiter.api.Test;

final class PureJavaCrc32CTest {
  @Test
  void the_sums_are_those_of_the_class_that_it_replaces() throws Exception {
    URL jar = TimeDuration.class.getProtectionDomain().getCodeSource().getLocation();
    try (var loader = new URLClassLoader(new URL[] {jar}, null)) {
      var theirs = loader.loadClass(PureJavaCrc32C.class.getName()).asSubclass(Checksum.class).getConstructor()
          .newInstance();
      var ours = new PureJavaCrc32C();
      assertNotEquals(jar.getPath(), ours.getClass().getProtectionDomain().getCodeSource().getLocation().getPath());
      var random = new SplittableRandom(1);
      for (int length : new int[] {0, 1, 7, 8, 9, 300, 70_000}) {
        var bytes = new byte[length + 3];
        random.nextBytes(bytes);
        assertEquals(asRead(theirs, bytes, length), asWritten(ours, bytes, length));
        assertEquals(asWritten(theirs, bytes, length), asRead(ours, bytes, length));
      }
    }
  }

  private static long asRead(Checksum sum, byte[] bytes, int length) {
    sum.reset();
    sum.update(bytes, 1, length);
    return sum.getValue();
  }

  private static long asWritten(Checksum sum, byte[] bytes, int length) {
    sum.reset();
    sum.update(ByteBuffer.allocateDirect(bytes.length).put(bytes).position(1).limit(1 + length));
    return sum.getValue();
  }
}
