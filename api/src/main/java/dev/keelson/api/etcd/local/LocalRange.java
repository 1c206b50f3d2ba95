package dev.keelson.api.etcd.local;

import java.util.List;

/**
 * The result of a range.
 *
 * @param revision the store's revision at the time of the read, regardless of the requested revision
 * @param more whether rows are left out
 * @param count the number of keys in the whole range
 */
public record LocalRange(long revision, List<LocalRow> rows, boolean more, long count) {
  public LocalRange {
    rows = List.copyOf(rows);
  }
}
