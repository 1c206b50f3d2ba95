package dev.keelson.etcdctl.http2;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The HPACK encoder: writes every field as a literal without indexing (RFC 7541 §6.2.2). A command sends only a few
 * requests, so a table would not pay off.
 */
final class HeaderEncoder {
  private HeaderEncoder() {}

  static byte[] encode(List<HeaderField> fields) {
    var block = new ByteArrayOutputStream();
    for (var field : fields) {
      block.write(0);
      string(block, field.name());
      string(block, field.value());
    }
    return block.toByteArray();
  }

  private static void string(ByteArrayOutputStream block, String text) {
    var bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    integer(block, bytes.length);
    block.writeBytes(bytes);
  }

  /** Writes a string length with a 7-bit prefix and the Huffman flag cleared (RFC 7541 §5.1, §5.2). */
  private static void integer(ByteArrayOutputStream block, int value) {
    var mask = 0x7f;
    if (value < mask) {
      block.write(value);
      return;
    }
    block.write(mask);
    var rest = value - mask;
    while (rest >= 0x80) {
      block.write((rest & 0x7f) | 0x80);
      rest >>= 7;
    }
    block.write(rest);
  }
}
