package dev.keelson.orchestrator.value.frozen;

import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Reads the strings of one JSON text as shared nodes. One parsing call uses an instance. */
final class TextReader {
  private static final Interner<TextNode> TEXTS = new Interner<>(13);

  private final byte[] json;
  /** The content of the last string, without its quotes. */
  private int start;
  private int end;
  private boolean isAscii;
  private boolean hasEscapes;

  TextReader(byte[] json) {
    this.json = json;
  }

  static TextNode shared(String text) {
    var known = TEXTS.find(text.hashCode(), text, (wanted, node) -> node.textValue().equals(wanted));
    return known != null ? known : TEXTS.add(text.hashCode(), new TextNode(text));
  }

  /** Checks the string whose opening quote is at {@code quote}, and returns the position after it. */
  int scan(int quote) {
    start = quote + 1;
    isAscii = true;
    hasEscapes = false;
    int at = start;
    for (; at < json.length && json[at] != '"'; at++) {
      byte next = json[at];
      if (next == '\\') {
        hasEscapes = true;
        var _ = escaped(at);
        at++;
      } else if (next < ' ') {
        if (next >= 0) {
          throw JsonCursor.invalid(at, "an escape for a control character");
        }
        isAscii = false;
      }
    }
    if (at == json.length) {
      throw JsonCursor.invalid(at, "the end of a string");
    }
    end = at;
    if (!isAscii) {
      checkUtf8();
    }
    return end + 1;
  }

  /** The string that was scanned last. */
  TextNode text() {
    return text(false);
  }

  /** Returns the last string as a member name, usually interned so that it compares cheaply with the schema's. */
  String name() {
    return text(true).textValue();
  }

  private TextNode text(boolean isName) {
    if (hasEscapes || !isAscii) {
      return shared(decoded());
    }
    int hash = 0; // equals String.hashCode
    for (int at = start; at < end; at++) {
      hash = 31 * hash + json[at];
    }
    var known = TEXTS.find(hash, this, TextReader::isText);
    if (known != null) {
      return known;
    }
    var text = part(start, end);
    return TEXTS.add(hash, new TextNode(isName ? text.intern() : text));
  }

  private boolean isText(TextNode known) {
    var text = known.textValue();
    if (text.length() != end - start) {
      return false;
    }
    for (int at = start; at < end; at++) {
      if (json[at] != text.charAt(at - start)) {
        return false;
      }
    }
    return true;
  }

  private String decoded() {
    var text = new StringBuilder(end - start);
    int plain = start;
    int at = start;
    while (at < end) {
      if (json[at] == '\\') {
        text.append(part(plain, at)).append(escaped(at));
        at += json[at + 1] == 'u' ? 6 : 2;
        plain = at;
      } else {
        at++;
      }
    }
    return text.append(part(plain, end)).toString();
  }

  private char escaped(int backslash) {
    int c = backslash + 1 < json.length ? json[backslash + 1] : 0;
    return switch (c) {
      case '"', '\\', '/' -> (char) c;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> codeUnit(backslash + 2);
      default -> throw JsonCursor.invalid(backslash, "a known escape");
    };
  }

  private char codeUnit(int digits) {
    int unit = 0;
    for (int at = digits; at < digits + 4; at++) {
      if (at >= json.length || !HexFormat.isHexDigit(json[at])) {
        throw JsonCursor.invalid(at, "a hexadecimal digit");
      }
      unit = 16 * unit + HexFormat.fromHexDigit(json[at]);
    }
    return (char) unit;
  }

  private void checkUtf8() {
    try {
      var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(json, start, end - start));
    } catch (CharacterCodingException _) {
      throw JsonCursor.invalid(start, "a string in UTF-8");
    }
  }

  private String part(int from, int to) {
    return new String(json, from, to - from, StandardCharsets.UTF_8);
  }
}
