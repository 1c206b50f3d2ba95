package dev.keelson.etcdctl.http2;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads the integers and strings of a header block (HPACK, RFC 7541 §5) on the reader thread. */
final class HeaderBlock {
  /** Four continuation bytes carry 28 bits: more than any length or position we accept. */
  private static final int SHIFT_MAX = 21;

  private final byte[] bytes;
  private int position;

  HeaderBlock(byte[] bytes) {
    this.bytes = bytes;
  }

  boolean hasMore() {
    return position < bytes.length;
  }

  int peek() {
    return bytes[position] & 0xff;
  }

  int integer(int prefixBits) throws Http2Exception {
    var mask = (1 << prefixBits) - 1;
    var value = next() & mask;
    if (value < mask) {
      return value;
    }
    for (var shift = 0; shift <= SHIFT_MAX; shift += 7) {
      var octet = next();
      value += (octet & 0x7f) << shift;
      if ((octet & 0x80) == 0) {
        return value;
      }
    }
    throw new Http2Exception(ErrorCode.COMPRESSION_ERROR, "an integer in a header block is too long");
  }

  String string() throws Http2Exception {
    var isHuffman = hasMore() && (peek() & 0x80) != 0;
    var length = integer(7);
    if (length > bytes.length - position) {
      throw truncated();
    }
    var text = isHuffman
        ? Huffman.decode(bytes, position, length)
        : Arrays.copyOfRange(bytes, position, position + length);
    position += length;
    return new String(text, StandardCharsets.ISO_8859_1);
  }

  private int next() throws Http2Exception {
    if (!hasMore()) {
      throw truncated();
    }
    return bytes[position++] & 0xff;
  }

  private static Http2Exception truncated() {
    return new Http2Exception(ErrorCode.COMPRESSION_ERROR, "a header block is truncated");
  }
}
