package dev.keelson.base;

import java.nio.charset.StandardCharsets;

/**
 * Converts between text and bytes that need not be UTF-8, without loss: keys, values and shell arguments may be any
 * bytes. A byte that is not part of a valid character becomes a lone surrogate, from U+DC80 to U+DCFF.
 */
public final class Octets {
  private static final int LONE = 0xdc00;

  private Octets() {}

  public static String text(byte[] octets) {
    var text = new StringBuilder(octets.length);
    var from = 0; // the first byte that has not been appended yet
    for (var at = 0; at < octets.length;) {
      var length = Utf8.length(octets, at);
      if (length == 0) {
        text.append(new String(octets, from, at - from, StandardCharsets.UTF_8));
        text.append((char) (LONE | (octets[at] & 0xff)));
        from = at + 1;
      }
      at += Math.max(1, length);
    }
    var rest = new String(octets, from, octets.length - from, StandardCharsets.UTF_8);
    return from == 0 ? rest : text.append(rest).toString();
  }

  public static byte[] of(String text) {
    var octets = text.getBytes(StandardCharsets.UTF_8); // with a question mark for each lone surrogate
    for (int in = 0, out = 0; in < text.length(); in++) {
      var character = text.charAt(in);
      if (Character.isHighSurrogate(character) && in + 1 < text.length()
          && Character.isLowSurrogate(text.charAt(in + 1))) {
        in++;
        out += 4;
      } else if (Character.isSurrogate(character)) {
        octets[out++] = (byte) character;
      } else {
        out += character < 0x80 ? 1 : character < 0x800 ? 2 : 3;
      }
    }
    return octets;
  }
}
