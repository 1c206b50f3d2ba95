package dev.keelson.orchestrator.codec.encode;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growing byte array for writing. One encoding call uses an instance. */
final class ByteSink {
  private static final int VARINT_BYTES_MAX = 10;
  private static final boolean[] PLAIN = new boolean[0x80];

  static {
    for (char c = 0; c < PLAIN.length; c++) {
      PLAIN[c] = TextWriter.isPlain(c);
    }
  }

  private byte[] bytes;
  private int length;

  ByteSink(int initialCapacity) {
    bytes = new byte[initialCapacity];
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

  void varint(long value) {
    reserve(VARINT_BYTES_MAX);
    var rest = value;
    while ((rest & ~0x7fL) != 0) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
  }

  /** Turns the bytes from {@code start} on into a protobuf field, by inserting its tag and length before them. */
  void wrapAsField(int start, int tag) {
    var end = length;
    varint(tag);
    varint(end - start);
    var head = length - end;
    appendCopy(end, length); // saves the head where the moved content does not overwrite it
    System.arraycopy(bytes, start, bytes, start + head, end - start);
    System.arraycopy(bytes, end + head, bytes, start, head);
    length = end + head;
  }

  /** Writes a string as UTF-8, prefixed with its length in bytes. */
  void writePrefixed(char[] chars, int from, int count) {
    var start = length;
    varint(count);
    reserve(count);
    for (var i = from; i < from + count; i++) {
      if (chars[i] >= 0x80) {
        length = start;
        var utf8 = new String(chars, from, count).getBytes(StandardCharsets.UTF_8);
        varint(utf8.length);
        write(utf8);
        return;
      }
      bytes[length++] = (byte) chars[i];
    }
  }

  /** Appends a copy of a range of the written bytes. */
  void appendCopy(int start, int end) {
    reserve(end - start);
    System.arraycopy(bytes, start, bytes, length, end - start);
    length += end - start;
  }

  void cut(int start, int end) {
    System.arraycopy(bytes, end, bytes, start, length - end);
    length -= end - start;
  }

  void ascii(String text) {
    reserve(text.length());
    for (var i = 0; i < text.length(); i++) {
      bytes[length++] = (byte) text.charAt(i);
    }
  }

  /** Writes the longest ASCII prefix that needs no JSON escapes, and returns its length. */
  int writePlainPrefix(String text) {
    reserve(text.length());
    var into = bytes;
    var start = length;
    var at = 0;
    for (int end = text.length(); at < end; at++) {
      var c = text.charAt(at);
      if (c >= PLAIN.length || !PLAIN[c]) {
        break;
      }
      into[start + at] = (byte) c;
    }
    length += at;
    return at;
  }

  int length() {
    return length;
  }

  /** Truncates the output to an earlier length. */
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
