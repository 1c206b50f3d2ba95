package dev.keelson.base;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.junit.jupiter.api.Test;

final class OctetsTest {
  @Test
  void text_that_is_utf_8_reads_as_ever() {
    var text = "a é ⚓ 🚢";
    assertEquals(text, Octets.text(text.getBytes(UTF_8)));
    assertArrayEquals(text.getBytes(UTF_8), Octets.of(text));
  }

  @Test
  void octets_of_any_kind_come_back_as_they_were() {
    var random = new Random(17);
    for (var i = 0; i < 5_000; i++) {
      var octets = new byte[random.nextInt(12)];
      random.nextBytes(octets);
      assertArrayEquals(octets, Octets.of(Octets.text(octets)));
    }
  }
}
