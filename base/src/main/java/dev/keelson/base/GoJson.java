package dev.keelson.base;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Writes JSON as Go's encoder does: fields in the given order, no blanks, {@code <}, {@code >} and {@code &} escaped, a
 * U+FFFD for each byte that is not valid UTF-8. One thread uses an instance. etcdctl shares it with the server,
 * because loading a JSON library would take longer than a command does.
 */
public final class GoJson {
  private static final int INITIAL_BYTES = 512;
  private static final int KEPT_BYTES_MAX = 128 << 10;
  private static final byte[] REPLACEMENT = "\\ufffd".getBytes(StandardCharsets.US_ASCII);

  /** Characters that are not escaped in a string. */
  private static final boolean[] PLAIN = new boolean[128];

  static {
    for (int c = 0; c < PLAIN.length; c++) {
      PLAIN[c] = JsonEscapes.ETCD.of(c).isEmpty();
    }
  }

  private byte[] bytes = new byte[INITIAL_BYTES];
  private int size;
  private boolean needsComma;

  public GoJson openObject() {
    return open('{');
  }

  public GoJson closeObject() {
    return close('}');
  }

  public GoJson openArray() {
    return open('[');
  }

  public GoJson closeArray() {
    return close(']');
  }

  /** The name of a field; its value comes next. Must need no escapes. */
  public GoJson name(String name) {
    comma();
    put((byte) '"');
    ascii(name);
    put((byte) '"');
    put((byte) ':');
    needsComma = false;
    return this;
  }

  public GoJson text(String text) {
    return text(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes the bytes as a JSON string. They need not be valid UTF-8. */
  public GoJson text(byte[] utf8) {
    comma();
    put((byte) '"');
    int at = 0;
    while (at < utf8.length) {
      int plain = at;
      while (at < utf8.length && utf8[at] >= 0 && PLAIN[utf8[at]]) {
        at++;
      }
      put(utf8, plain, at - plain);
      if (at < utf8.length) {
        at += utf8[at] >= 0 ? writeEscape(utf8[at]) : writeNonAscii(utf8, at);
      }
    }
    put((byte) '"');
    return this;
  }

  public GoJson texts(List<String> texts) {
    openArray();
    texts.forEach(this::text);
    return closeArray();
  }

  public GoJson number(long number) {
    return literal(Long.toString(number));
  }

  public GoJson unsigned(long number) {
    return literal(Long.toUnsignedString(number));
  }

  /** Writes the shortest decimal that parses to the same double, without an exponent, as Go does. */
  public GoJson decimal(double number) {
    return literal(new BigDecimal(Double.toString(number)).stripTrailingZeros().toPlainString());
  }

  public GoJson bool(boolean value) {
    return literal(value ? "true" : "false");
  }

  /** Writes ASCII text that is JSON already. */
  public GoJson literal(String json) {
    comma();
    ascii(json);
    return this;
  }

  /** Returns the output with a final line break, as Go's stream encoder writes it. */
  public byte[] line() {
    return endLine().bytes();
  }

  public GoJson endLine() {
    put((byte) '\n');
    return this;
  }

  public byte[] bytes() {
    return Arrays.copyOf(bytes, size);
  }

  @Override
  public String toString() {
    return new String(bytes, 0, size, StandardCharsets.UTF_8);
  }

  /** How much was written since the last {@link #take}. */
  public int size() {
    return size;
  }

  /** Returns and removes what has been written so far; writing can continue. */
  public byte[] take() {
    byte[] chunk = bytes();
    if (bytes.length > KEPT_BYTES_MAX) {
      bytes = new byte[INITIAL_BYTES]; // frees the large buffer, which a slow client would keep alive
    }
    size = 0;
    return chunk;
  }

  private GoJson open(char bracket) {
    comma();
    put((byte) bracket);
    needsComma = false;
    return this;
  }

  private GoJson close(char bracket) {
    put((byte) bracket);
    needsComma = true;
    return this;
  }

  private void comma() {
    if (needsComma) {
      put((byte) ',');
    }
    needsComma = true;
  }

  private int writeEscape(byte next) {
    ascii(JsonEscapes.ETCD.of(next));
    return 1;
  }

  private int writeNonAscii(byte[] utf8, int at) {
    int length = Utf8.length(utf8, at);
    if (length == 0) {
      put(REPLACEMENT, 0, REPLACEMENT.length);
      return 1;
    }
    // U+2028 and U+2029 end a line in JavaScript.
    if (length == 3 && utf8[at] == (byte) 0xe2 && utf8[at + 1] == (byte) 0x80 && (utf8[at + 2] & 0xfe) == 0xa8) {
      ascii(JsonEscapes.ETCD.of(0x2028 + (utf8[at + 2] & 1)));
    } else {
      put(utf8, at, length);
    }
    return length;
  }

  private void ascii(String text) {
    ensureCapacity(text.length());
    for (int i = 0; i < text.length(); i++) {
      bytes[size++] = (byte) text.charAt(i);
    }
  }

  private void put(byte next) {
    ensureCapacity(1);
    bytes[size++] = next;
  }

  private void put(byte[] from, int at, int length) {
    ensureCapacity(length);
    System.arraycopy(from, at, bytes, size, length);
    size += length;
  }

  private void ensureCapacity(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }
  }
}
