package dev.keelson.orchestrator.cache.entry;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class DeltaBaseTest {
  private final SplittableRandom random = new SplittableRandom(1);

  private byte[] noise(int length) {
    var bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  /** Ranges of the base in any order, with new bytes between them. */
  private byte[] variant(byte[] base, int literalMax) {
    var text = new ByteArrayOutputStream();
    while (text.size() < DeltaBase.BYTES_MIN) {
      text.writeBytes(noise(random.nextInt(literalMax)));
      int from = random.nextInt(base.length);
      text.write(base, from, Math.min(base.length - from, random.nextInt(400)));
    }
    text.writeBytes(noise(random.nextInt(3) * 5));
    return text.toByteArray();
  }

  @Test
  void a_text_is_restored_from_its_delta_or_is_not_similar() {
    var base = new DeltaBase(noise(3_000));
    int similar = 0;
    for (int round = 0; round < 2_000; round++) {
      var text = variant(base.bytes(), 1 + round / 10);
      var delta = base.delta(text);
      if (delta.isPresent()) {
        similar++;
        assertArrayEquals(text, DeltaBase.applyDelta(base.bytes(), delta.get(), text.length));
      }
    }
    assertTrue(similar > 500 && similar < 1_500, "similar: " + similar);
  }

  @Test
  void the_longest_text_takes_a_few_bytes_if_it_differs_in_few() {
    var base = new DeltaBase(noise(DeltaBase.BYTES_MAX));
    for (int changed : new int[] {-1, 0, 20_000, DeltaBase.BYTES_MAX - 1}) {
      var text = base.bytes().clone();
      if (changed >= 0) {
        text[changed]++;
      }
      var delta = base.delta(text).orElseThrow();

      assertTrue(delta.length <= 20, "bytes: " + delta.length);
      assertArrayEquals(text, DeltaBase.applyDelta(base.bytes(), delta, text.length));
    }
  }
}
