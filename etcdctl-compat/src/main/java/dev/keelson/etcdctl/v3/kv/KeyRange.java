package dev.keelson.etcdctl.v3.kv;

import com.google.protobuf.ByteString;
import dev.keelson.etcdctl.v3.session.Words;

/** A key and its {@code range_end}, which is empty for a single key. */
public record KeyRange(ByteString key, ByteString end) {
  /** A NUL byte: the lowest key, or as {@code range_end} no upper bound. */
  private static final ByteString ZERO = ByteString.copyFrom(new byte[] {0});

  public static KeyRange single(String key) {
    return new KeyRange(Words.bytes(key), ByteString.EMPTY);
  }

  public static KeyRange between(String from, String end) {
    return new KeyRange(Words.bytes(from), Words.bytes(end));
  }

  public static KeyRange from(String key) {
    return new KeyRange(key.isEmpty() ? ZERO : Words.bytes(key), ZERO);
  }

  public static KeyRange prefix(String prefix) {
    return prefix(Words.bytes(prefix));
  }

  public static KeyRange prefix(ByteString prefix) {
    return prefix.isEmpty() ? new KeyRange(ZERO, ZERO) : new KeyRange(prefix, afterPrefix(prefix));
  }

  /** Whether this {@code range_end} means no upper bound. */
  public static boolean isOpen(ByteString end) {
    return end.equals(ZERO);
  }

  /** Returns a prefix's {@code range_end}: drops trailing 0xff bytes, and increments the last byte. */
  private static ByteString afterPrefix(ByteString prefix) {
    for (var length = prefix.size(); length > 0; length--) {
      var last = prefix.byteAt(length - 1) & 0xff;
      if (last < 0xff) {
        return prefix.substring(0, length - 1).concat(ByteString.copyFrom(new byte[] {(byte) (last + 1)}));
      }
    }
    return ZERO;
  }
}
