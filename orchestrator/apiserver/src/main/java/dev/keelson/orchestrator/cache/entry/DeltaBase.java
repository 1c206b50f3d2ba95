package dev.keelson.orchestrator.cache.entry;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * A text against which similar texts are stored as deltas. The pods of a template differ in a tenth of their bytes, and
 * restoring one only copies some dozens of ranges. Immutable.
 *
 * <p>A delta is a sequence of steps. Each has the length of a literal, its bytes, and the offset and length of a range
 * of the base. Numbers take two bytes.
 */
final class DeltaBase {
  /** Smaller texts gain little. */
  static final int BYTES_MIN = 1 << 10;
  static final int BYTES_MAX = 32 << 10;

  /** A delta may take at most a quarter of its text; otherwise the text does not count as similar. */
  private static final int SIZE_RATIO_MIN = 4;
  private static final int STEP_BYTES = 3 * Character.BYTES;
  private static final int MATCH_BYTES_MIN = Long.BYTES;
  private static final int INDEX_BITS = 12;

  private final byte[] base;
  /** An offset in the base for each hash of eight bytes. */
  private final char[] offsets = new char[1 << INDEX_BITS];

  /** @param base between {@link #BYTES_MIN} and {@link #BYTES_MAX} long, like all texts passed to this class */
  DeltaBase(byte[] base) {
    this.base = base;
    var words = ByteBuffer.wrap(base);
    for (int at = base.length - MATCH_BYTES_MIN; at >= 0; at--) {
      offsets[hash(words.getLong(at))] = (char) at;
    }
  }

  /** Returns the base, which the caller must not modify. */
  byte[] bytes() {
    return base;
  }

  /** Returns the delta; empty if the text is not similar. */
  Optional<byte[]> delta(byte[] text) {
    var delta = ByteBuffer.allocate(text.length / SIZE_RATIO_MIN);
    var words = ByteBuffer.wrap(text);
    int literal = 0;
    int shift = 0;
    int at = 0;
    while (at + MATCH_BYTES_MIN <= text.length && at - literal + STEP_BYTES <= delta.remaining()) {
      // A value that differs usually has the same length, so the last match continues behind it.
      int offset = at + shift;
      int length = matchLength(text, at, offset);
      if (length < MATCH_BYTES_MIN) {
        offset = offsets[hash(words.getLong(at))];
        length = matchLength(text, at, offset);
      }
      if (length < MATCH_BYTES_MIN) {
        at++;
      } else {
        putLiteral(delta, text, literal, at).putChar((char) offset).putChar((char) length);
        shift = offset - at;
        at += length;
        literal = at;
      }
    }
    if (text.length - literal + STEP_BYTES > delta.remaining()) {
      return Optional.empty();
    }
    putLiteral(delta, text, literal, text.length).putInt(0);
    return Optional.of(Arrays.copyOf(delta.array(), delta.position()));
  }

  /** @param length the length of the original text */
  static byte[] applyDelta(byte[] base, byte[] delta, int length) {
    var text = new byte[length];
    int filled = 0;
    int at = 0;
    while (at < delta.length) {
      int literal = readUint16(delta, at);
      at += Character.BYTES;
      System.arraycopy(delta, at, text, filled, literal);
      at += literal;
      int range = readUint16(delta, at + Character.BYTES);
      System.arraycopy(base, readUint16(delta, at), text, filled + literal, range);
      at += 2 * Character.BYTES;
      filled += literal + range;
    }
    return text;
  }

  private static ByteBuffer putLiteral(ByteBuffer delta, byte[] text, int from, int to) {
    return delta.putChar((char) (to - from)).put(text, from, to - from);
  }

  private int matchLength(byte[] text, int at, int offset) {
    if (offset >= base.length || text[at] != base[offset]) {
      return 0;
    }
    int length = Arrays.mismatch(text, at, text.length, base, offset, base.length);
    return length < 0 ? text.length - at : length;
  }

  private static int readUint16(byte[] delta, int at) {
    return ((delta[at] & 0xff) << Byte.SIZE) | (delta[at + 1] & 0xff);
  }

  private static int hash(long word) {
    return (int) ((word * 0x9e3779b97f4a7c15L) >>> (Long.SIZE - INDEX_BITS));
  }
}
