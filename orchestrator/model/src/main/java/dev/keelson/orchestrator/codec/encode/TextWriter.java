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
    for (var i = out.plain(text); i < text.length(); i++) {
      var letter = text.charAt(i);
      if (letter >= 0x80) {
        i += beyondAscii(text, i);
      } else if (isPlain(letter)) {
        out.write(letter);
      } else {
        out.ascii(JsonEscapes.KUBERNETES.of(letter));
      }
    }
    out.write('"');
  }

  /** Whether an ASCII character is written without an escape. */
  static boolean isPlain(char letter) {
    return letter >= ' ' && letter != '"' && letter != '\\' && letter != '<' && letter != '>' && letter != '&';
  }

  /** Writes a non-ASCII character. Returns the number of extra chars consumed: 1 for a surrogate pair. */
  private int beyondAscii(String text, int at) {
    var letter = text.charAt(at);
    if (letter == '\u2028' || letter == '\u2029') {
      out.ascii(JsonEscapes.KUBERNETES.of(letter));
      return 0;
    }
    if (!Character.isSurrogate(letter)) {
      utf8(letter);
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
