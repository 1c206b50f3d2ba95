package dev.keelson.orchestrator.storage;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;

/** Converts and compares keys. The store orders them by their UTF-8 bytes. */
public final class Keys {
  /** The store's order. It differs from Java's for surrogate pairs. */
  public static final Comparator<String> ORDER = Keys::compare;

  private Keys() {}

  public static byte[] bytes(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }

  public static String text(byte[] key) {
    return new String(key, StandardCharsets.UTF_8);
  }

  /** The end of the range of all keys that begin with {@code prefix}, which is not empty. */
  public static byte[] end(String prefix) {
    byte[] end = bytes(prefix);
    // UTF-8 has no byte 0xff, so the last byte can always be incremented.
    end[end.length - 1]++;
    return end;
  }

  /** Returns {@link #ORDER} for comparisons with {@code probe}, or Java's faster order if that is equivalent. */
  public static Comparator<String> orderFor(String probe) {
    return probe.chars().allMatch(c -> c < Character.MIN_SURROGATE) ? Comparator.naturalOrder() : ORDER;
  }

  private static int compare(String left, String right) {
    int shared = Math.min(left.length(), right.length());
    for (int i = 0; i < shared; i++) {
      char a = left.charAt(i);
      char b = right.charAt(i);
      if (a != b) {
        return Character.isSurrogate(a) == Character.isSurrogate(b) ? a - b : Character.isSurrogate(a) ? 1 : -1;
      }
    }
    return left.length() - right.length();
  }
}
