package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.keelson.orchestrator.codec.error.Unreadable;
import java.nio.charset.StandardCharsets;

/** Applies the JSON parser's limit on key length to other formats, because objects are stored as JSON. */
public final class Keys {
  public static final int BYTES_MAX = StreamReadConstraints.DEFAULT_MAX_NAME_LEN;
  private static final int UTF8_BYTES_PER_CHAR_MAX = 3;

  private Keys() {}

  static String checkLength(String key) {
    if (key.length() > BYTES_MAX / UTF8_BYTES_PER_CHAR_MAX && key.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
      throw new Unreadable("a key has more than " + BYTES_MAX + " bytes");
    }
    return key;
  }
}
