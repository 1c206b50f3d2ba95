package dev.keelson.orchestrator.codec;

import java.util.Base64;

/** Decodes base64 with padding, as Go's standard encoding does: line breaks are ignored. */
final class Base64Text {

  private Base64Text() {}

  /** Returns the index of the first invalid character, the length if the text is truncated, or -1 if it is valid. */
  static int indexOfInvalid(String text) {
    var digits = 0;
    var padding = 0;
    for (var i = 0; i < text.length(); i++) {
      var c = text.charAt(i);
      if (c == '\n' || c == '\r') {
        continue;
      }
      var pads = c == '=';
      if (pads ? digits % 4 < 2 || (digits + padding) % 4 == 0 : padding > 0 || !isDigit(c)) {
        return i;
      }
      digits += pads ? 0 : 1;
      padding += pads ? 1 : 0;
    }
    return (digits + padding) % 4 == 0 ? -1 : text.length();
  }

  private static boolean isDigit(char c) {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')
        || c == '+' || c == '/';
  }

  static String withoutBreaks(String text) {
    return text.indexOf('\n') < 0 && text.indexOf('\r') < 0 ? text : text.replace("\n", "").replace("\r", "");
  }

  static String encode(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
