package dev.keelson.store.command;

import dev.keelson.store.model.KeyValue;
import java.util.List;

/**
 * The result of a {@link RangeQuery}.
 *
 * @param revision the store's revision at the time of the read, whatever revision was asked for
 * @param count the number of keys in the range at the requested revision, regardless of limit and filters
 */
public record RangeResult(long revision, List<KeyValue> kvs, boolean more, long count) {
  public RangeResult {
    kvs = List.copyOf(kvs);
  }
}
