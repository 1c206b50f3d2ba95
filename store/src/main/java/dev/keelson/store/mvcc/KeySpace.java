package dev.keelson.store.mvcc;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import org.jspecify.annotations.Nullable;

/** All keys as of one revision, each with the version that is visible there. */
public interface KeySpace {
  /** Returns null if the key does not exist. */
  @Nullable Version get(Bytes key);

  /** Opens a scan, which the caller must close. */
  Versions scan(KeyRange range);

  default long count(KeyRange range) {
    long count = 0;
    try (var versions = scan(range)) {
      while (versions.next() != null) {
        count++;
      }
    }
    return count;
  }

  /** Counts the keys of a range, given that {@code before} of them precede {@code restFrom}. */
  default long count(KeyRange range, Bytes restFrom, long before) {
    return before + count(new KeyRange(restFrom, range.to()));
  }
}
