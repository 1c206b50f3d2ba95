package dev.keelson.orchestrator.codec.error;

import java.util.BitSet;

/**
 * Finds the message that Go has for invalid JSON (encoding/json's scanner). It scans the text again from its beginning,
 * so it is only used after a parser has failed.
 */
public final class GoSyntax {
  private static final String TOO_SHORT = "unexpected end of JSON input";

  private final byte[] text;
  /** Which of the open levels are objects; the others are lists. */
  private final BitSet objects = new BitSet();
  private final int levelsMax;
  private int levels;
  private int at;
  /** Whether a value must follow. A flag instead of recursion, because the input determines the depth. */
  private boolean expectsValue = true;

  private GoSyntax(byte[] text, int levelsMax) {
    this.text = text;
    this.levelsMax = levelsMax;
  }

  public static String explain(byte[] text) {
    return explain(text, Integer.MAX_VALUE);
  }

  public static String explain(byte[] text, int levelsMax) {
    return explain(text, levelsMax, "invalid UTF-8 in JSON input");
  }

  /** Returns {@code otherwise} for a text whose syntax is right. */
  public static String explain(byte[] text, int levelsMax, String otherwise) {
    try {
      new GoSyntax(text, levelsMax).scan();
    } catch (Unreadable found) {
      return found.text();
    }
    return otherwise;
  }

  private void scan() {
    while (expectsValue || levels > 0) {
      if (expectsValue) {
        expectsValue = false;
        value();
      } else if (objects.get(levels - 1)) {
        afterMember();
      } else {
        afterItem();
      }
    }
    skipSpace();
    if (at < text.length) {
      throw invalid("after top-level value");
    }
  }

  /** Scans a scalar, or the start of an object or list. */
  private void value() {
    switch (next("looking for beginning of value")) {
      case '{' -> beginObject();
      case '[' -> beginList();
      case '"' -> string();
      case 't' -> literal("true");
      case 'f' -> literal("false");
      case 'n' -> literal("null");
      case '-' -> negative();
      case '0' -> fraction();
      case '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number();
      default -> {
        at--;
        throw invalid("looking for beginning of value");
      }
    }
  }

  private void checkDepth() {
    if (levels == levelsMax) {
      at--;
      throw invalid("exceeded max depth");
    }
  }

  private void beginObject() {
    checkDepth();
    objects.set(levels++);
    if (next("looking for beginning of object key string") == '}') {
      levels--;
      return;
    }
    at--;
    member();
  }

  private void member() {
    expect('"', "looking for beginning of object key string");
    string();
    expect(':', "after object key");
    expectsValue = true;
  }

  private void beginList() {
    checkDepth();
    objects.clear(levels++);
    if (next("looking for beginning of value") == ']') {
      levels--;
      return;
    }
    at--;
    expectsValue = true;
  }

  private void afterMember() {
    switch (next("after object key:value pair")) {
      case ',' -> member();
      case '}' -> levels--;
      default -> {
        at--;
        throw invalid("after object key:value pair");
      }
    }
  }

  private void afterItem() {
    switch (next("after array element")) {
      case ',' -> expectsValue = true;
      case ']' -> levels--;
      default -> {
        at--;
        throw invalid("after array element");
      }
    }
  }

  private void string() {
    for (var c = read(); c != '"'; c = read()) {
      if (c == '\\') {
        escape();
      } else if (c >= 0 && c < ' ') {
        at--;
        throw invalid("in string literal");
      }
    }
  }

  private void escape() {
    var c = read();
    if (c == 'u') {
      for (var i = 0; i < 4; i++) {
        require(Character.digit(read(), 16) >= 0, "in \\u hexadecimal character escape");
      }
      return;
    }
    require("bfnrt\\/\"".indexOf(c) >= 0, "in string escape code");
  }

  private void literal(String word) {
    for (var i = 1; i < word.length(); i++) {
      require(read() == word.charAt(i), "in literal %s (expecting '%s')".formatted(word, word.charAt(i)));
    }
  }

  private void negative() {
    var digit = read();
    require(isDigit(digit), "in numeric literal");
    if (digit == '0') {
      fraction();
    } else {
      number();
    }
  }

  private void number() {
    digits();
    fraction();
  }

  private void fraction() {
    if (at < text.length && text[at] == '.') {
      at++;
      require(isDigit(read()), "after decimal point in numeric literal");
      digits();
    }
    if (at < text.length && (text[at] == 'e' || text[at] == 'E')) {
      at++;
      var c = read();
      var digit = c == '+' || c == '-' ? read() : c;
      require(isDigit(digit), "in exponent of numeric literal");
      digits();
    }
  }

  private void digits() {
    while (at < text.length && isDigit(text[at])) {
      at++;
    }
  }

  private void expect(char c, String where) {
    if (next(where) != c) {
      at--;
      throw invalid(where);
    }
  }

  /** The next byte that is not white space. */
  private int next(String where) {
    skipSpace();
    if (at >= text.length) {
      throw new Unreadable(TOO_SHORT);
    }
    if (text[at] < 0) {
      throw invalid(where);
    }
    return text[at++];
  }

  private int read() {
    if (at >= text.length) {
      throw new Unreadable(TOO_SHORT);
    }
    return text[at++];
  }

  private void skipSpace() {
    while (at < text.length && " \t\r\n".indexOf(text[at]) >= 0) {
      at++;
    }
  }

  /** Fails at the byte that was just read, unless the condition holds. */
  private void require(boolean condition, String where) {
    if (!condition) {
      at--;
      throw invalid(where);
    }
  }

  private Unreadable invalid(String where) {
    return new Unreadable("invalid character " + GoText.character(text[at]) + " " + where);
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }
}
