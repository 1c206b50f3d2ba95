package dev.keelson.orchestrator.codec.encode;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growing byte array for writing. Owned by one call. */
final class ByteSink {
  private static final int VARINT_BYTES_MAX = 10;
  private static final boolean[] PLAIN = new boolean[0x80];

  static {
    for (char letter = 0; letter < PLAIN.length; letter++) {
      PLAIN[letter] = TextWriter.isPlain(letter);
    }
  }

  private byte[] bytes;
  private int length;

  ByteSink(int bytesAtFirst) {
    bytes = new byte[bytesAtFirst];
  }

  void write(int value) {
    reserve(1);
    bytes[length++] = (byte) value;
  }

  void write(byte[] more) {
    reserve(more.length);
    System.arraycopy(more, 0, bytes, length, more.length);
    length += more.length;
  }

  void write(byte[] from, int start, int count) {
    reserve(count);
    System.arraycopy(from, start, bytes, length, count);
    length += count;
  }

  /** A number as protobuf writes it: seven bits a byte, the lowest first. */
  void varint(long value) {
    reserve(VARINT_BYTES_MAX);
    var rest = value;
    while ((rest & ~0x7fL) != 0) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
  }

  /**
   * Makes a field of a protobuf message of what was written from a place on: its tag and its length go before it.
   *
   * @param tag number and wire type
   */
  void enclose(int start, int tag) {
    var end = length;
    varint(tag);
    varint(end - start);
    var head = length - end;
    repeat(end, length); // where the content does not come
    System.arraycopy(bytes, start, bytes, start + head, end - start);
    System.arraycopy(bytes, end + head, bytes, start, head);
    length = end + head;
  }

  /** A text in UTF-8, and before it its length in bytes. */
  void prefixed(char[] letters, int from, int count) {
    var start = length;
    varint(count);
    reserve(count);
    for (var i = from; i < from + count; i++) {
      if (letters[i] >= 0x80) {
        length = start;
        var utf8 = new String(letters, from, count).getBytes(StandardCharsets.UTF_8);
        varint(utf8.length);
        write(utf8);
        return;
      }
      bytes[length++] = (byte) letters[i];
    }
  }

  /** Writes once more what was written between these places. */
  void repeat(int start, int end) {
    reserve(end - start);
    System.arraycopy(bytes, start, bytes, length, end - start);
    length += end - start;
  }

  /** Takes out what was written between these places. */
  void cut(int start, int end) {
    System.arraycopy(bytes, end, bytes, start, length - end);
    length -= end - start;
  }

  /** Text of ASCII characters only. */
  void ascii(String text) {
    reserve(text.length());
    for (var i = 0; i < text.length(); i++) {
      bytes[length++] = (byte) text.charAt(i);
    }
  }

  /** The text's beginning, as long as JSON writes it letter for letter in ASCII; returns how much that is. */
  int plain(String text) {
    reserve(text.length());
    var into = bytes;
    var start = length;
    var at = 0;
    for (int end = text.length(); at < end; at++) {
      var letter = text.charAt(at);
      if (letter >= PLAIN.length || !PLAIN[letter]) {
        break;
      }
      into[start + at] = (byte) letter;
    }
    length += at;
    return at;
  }

  int length() {
    return length;
  }

  /** Forgets what was written after the length was this. */
  void rewind(int earlier) {
    length = earlier;
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  private void reserve(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
    }
  }
}
