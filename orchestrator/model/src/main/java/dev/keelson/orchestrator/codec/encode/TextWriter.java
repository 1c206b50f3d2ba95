package dev.keelson.orchestrator.codec.encode;

import dev.keelson.base.JsonEscapes;

/** Writes JSON strings as Go's encoder does, with HTML characters and line separators escaped. */
final class TextWriter {
  private static final char REPLACEMENT = '\ufffd';

  private final ByteSink out;

  TextWriter(ByteSink out) {
    this.out = out;
  }

  void write(String text) {
    out.write('"');
    for (var i = out.writePlainPrefix(text); i < text.length(); i++) {
      var c = text.charAt(i);
      if (c >= 0x80) {
        i += writeNonAscii(text, i);
      } else if (isPlain(c)) {
        out.write(c);
      } else {
        out.ascii(JsonEscapes.KUBERNETES.of(c));
      }
    }
    out.write('"');
  }

  /** Whether an ASCII character is written without an escape. */
  static boolean isPlain(char c) {
    return c >= ' ' && c != '"' && c != '\\' && c != '<' && c != '>' && c != '&';
  }

  /** Writes a non-ASCII character. Returns the number of extra chars consumed: 1 for a surrogate pair. */
  private int writeNonAscii(String text, int at) {
    var c = text.charAt(at);
    if (c == '\u2028' || c == '\u2029') {
      out.ascii(JsonEscapes.KUBERNETES.of(c));
      return 0;
    }
    if (!Character.isSurrogate(c)) {
      utf8(c);
      return 0;
    }
    var point = text.codePointAt(at);
    utf8(Character.isSupplementaryCodePoint(point) ? point : REPLACEMENT);
    return Character.charCount(point) - 1;
  }

  private void utf8(int point) {
    if (point < 0x800) {
      out.write(0xc0 | (point >> 6));
    } else {
      if (point < 0x10000) {
        out.write(0xe0 | (point >> 12));
      } else {
        out.write(0xf0 | (point >> 18));
        out.write(0x80 | ((point >> 12) & 0x3f));
      }
      out.write(0x80 | ((point >> 6) & 0x3f));
    }
    out.write(0x80 | (point & 0x3f));
  }
}
