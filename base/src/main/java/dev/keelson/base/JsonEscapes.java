package dev.keelson.base;

/**
 * Strings as Go's {@code encoding/json} writes them: also what HTML would misread, and the line separators of
 * JavaScript, are escaped.
 */
public final class JsonEscapes {
  /** etcd 3.4 is built with Go before 1.22. */
  public static final JsonEscapes ETCD = new JsonEscapes("\"\\\n\r\t", "\"\\nrt");

  /** Kubernetes is built with Go 1.22 or later, which has two more escapes of one letter. */
  public static final JsonEscapes KUBERNETES = new JsonEscapes("\"\\\n\r\t\b\f", "\"\\nrtbf");

  private final String[] ascii = new String[0x80];

  /** @param characters characters that have an escape of one letter, which is at the same index in {@code escapes} */
  private JsonEscapes(String characters, String escapes) {
    for (int c = 0; c < ascii.length; c++) {
      int at = characters.indexOf(c);
      boolean plain = c >= ' ' && "<>&".indexOf(c) < 0;
      ascii[c] = at >= 0 ? "\\" + escapes.charAt(at) : plain ? "" : unicode(c);
    }
  }

  private static String unicode(int character) {
    var text = new StringBuilder("\\u"); // a formatter would cost etcdctl more than the rest of its output
    for (int shift = 12; shift >= 0; shift -= 4) {
      text.append(Character.forDigit(character >> shift & 0xf, 16));
    }
    return text.toString();
  }

  /** The escape sequence of a character, in ASCII; empty if it is written as it is. */
  public String of(int character) {
    if (character < ascii.length) {
      return ascii[character];
    }
    return character == 0x2028 || character == 0x2029 ? unicode(character) : "";
  }

  public void quote(String text, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      var escape = of(text.charAt(i));
      if (escape.isEmpty()) {
        out.append(text.charAt(i));
      } else {
        out.append(escape);
      }
    }
    out.append('"');
  }
}
