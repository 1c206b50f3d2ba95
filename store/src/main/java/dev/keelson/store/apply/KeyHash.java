package dev.keelson.store.apply;

import dev.keelson.store.model.Bytes;
import java.util.zip.CRC32C;

/** The hash of a key for large tables. {@link Bytes#hashCode} gives many keys that are binary numbers the same hash. */
final class KeyHash {
  private static final int GOLDEN_RATIO = 0x9e3779b9;

  private KeyHash() {}

  static int of(Bytes key) {
    var crc = new CRC32C();
    crc.update(key.array(), 0, key.size());
    int mixed = (int) crc.getValue() * GOLDEN_RATIO;
    return mixed ^ (mixed >>> 16);
  }
}
