package dev.keelson.serving.http.h1.syntax;

import java.nio.charset.StandardCharsets;

/** Converts bytes to text with one character per byte, and classifies characters as HTTP does. */
final class Latin1 {
  private static final String TOKEN_MARKS = "!#$%&'*+-.^_`|~";
  private static final boolean[] TOKEN = new boolean[256];

  static {
    for (int octet = 0; octet < 128; octet++) {
      TOKEN[octet] = Character.isLetterOrDigit(octet) || TOKEN_MARKS.indexOf(octet) >= 0;
    }
  }

  private Latin1() {}

  static String text(byte[] bytes, int from, int to) {
    return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
  }

  /** RFC 9110, section 5.6.2. */
  static boolean isToken(byte[] bytes, int from, int to) {
    for (int at = from; at < to; at++) {
      if (!TOKEN[bytes[at] & 0xff]) {
        return false;
      }
    }
    return to > from;
  }

  /** Whether the bytes contain no control characters other than tabs. */
  static boolean isValue(byte[] bytes, int from, int to) {
    for (int at = from; at < to; at++) {
      byte octet = bytes[at];
      if ((octet >= 0 && octet < ' ' && octet != '\t') || octet == 0x7f) {
        return false;
      }
    }
    return true;
  }

  static boolean isBlank(byte octet) {
    return octet == ' ' || octet == '\t';
  }

  /** Whether the bytes equal a lower-case word, ignoring their case. */
  static boolean equalsIgnoreCase(byte[] bytes, int from, int to, String lowerCase) {
    if (to - from != lowerCase.length()) {
      return false;
    }
    for (int at = 0; at < lowerCase.length(); at++) {
      byte octet = bytes[from + at];
      if (lowerCase.charAt(at) != (octet >= 'A' && octet <= 'Z' ? octet + 32 : octet)) {
        return false;
      }
    }
    return true;
  }
}
