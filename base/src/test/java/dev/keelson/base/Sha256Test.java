package dev.keelson.base;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class Sha256Test {
  @Test
  void text_bytes_and_pieces_have_the_same_hash() {
    var expected = "850f7dc43910ff890f8879c0ed26fe697c93a067ad93a7d50f466a7028a9bf4e";
    var pieces = Sha256.newDigest();
    pieces.update("caf".getBytes(UTF_8));
    pieces.update("é".getBytes(UTF_8));
    assertEquals(expected, Sha256.hex(pieces));
    assertEquals(expected, Sha256.hex("café"));
    assertEquals(expected, Sha256.hex("café".getBytes(UTF_8)));
  }
}
