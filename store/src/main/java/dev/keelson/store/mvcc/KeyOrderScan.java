package dev.keelson.store.mvcc;

import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyValue;
import org.jspecify.annotations.Nullable;

/** Scans the range of a query in key order, with its filters and a row limit. One thread at a time uses it. */
public final class KeyOrderScan implements AutoCloseable {
  private final KeySpace keys;
  private final RangeQuery query;
  private final long takeMax;
  private final Versions versions;
  private long seen;
  private long taken;
  private boolean more;
  private Bytes last;

  /** A {@code takeMax} of 0 or less means no limit. */
  public KeyOrderScan(KeySpace keys, RangeQuery query, long takeMax) {
    this.keys = keys;
    this.query = query;
    this.takeMax = takeMax;
    this.versions = keys.scan(query.range());
    this.last = query.range().from();
  }

  /**
   * Returns the next row that passes the filters; null if there is none or the limit is reached. Values are included if
   * the query needs them.
   */
  public @Nullable KeyValue next() {
    while (!more) {
      Version version = versions.next();
      if (version == null) {
        return null;
      }
      seen++;
      last = version.key();
      KeyValue kv = version.kv();
      if (!RangeFilter.accepts(query, kv)) {
        continue;
      }
      if (takeMax > 0 && taken == takeMax) {
        more = true;
        return null;
      }
      taken++;
      return kv;
    }
    return null;
  }

  /** Whether the limit left out a matching row. Valid after the scan has ended. */
  public boolean more() {
    return more;
  }

  /** Counts all keys of the range, regardless of filters and limit. Valid after the scan has ended. */
  public long count() {
    return more ? keys.count(query.range(), last.successor(), seen) : seen;
  }

  @Override
  public void close() {
    versions.close();
  }
}
