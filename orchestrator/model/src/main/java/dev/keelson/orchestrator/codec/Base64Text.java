package dev.keelson.orchestrator.codec;

import java.util.Base64;

/** Decodes base64 with padding, as Go's standard encoding does: line breaks are ignored. */
final class Base64Text {

  private Base64Text() {}

  /** Returns the index of the first invalid character, the length if the text is truncated, or -1 if it is valid. */
  static int firstWrong(String text) {
    var digits = 0;
    var padding = 0;
    for (var i = 0; i < text.length(); i++) {
      var letter = text.charAt(i);
      if (letter == '\n' || letter == '\r') {
        continue;
      }
      var pads = letter == '=';
      if (pads ? digits % 4 < 2 || (digits + padding) % 4 == 0 : padding > 0 || !isDigit(letter)) {
        return i;
      }
      digits += pads ? 0 : 1;
      padding += pads ? 1 : 0;
    }
    return (digits + padding) % 4 == 0 ? -1 : text.length();
  }

  private static boolean isDigit(char letter) {
    return (letter >= 'A' && letter <= 'Z') || (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9')
        || letter == '+' || letter == '/';
  }

  static String withoutBreaks(String text) {
    return text.indexOf('\n') < 0 && text.indexOf('\r') < 0 ? text : text.replace("\n", "").replace("\r", "");
  }

  static String encode(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
