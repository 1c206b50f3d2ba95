package dev.keelson.store.apply;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.mvcc.KeySpace;
import dev.keelson.store.mvcc.SingleVersion;
import dev.keelson.store.mvcc.Version;
import dev.keelson.store.mvcc.Versions;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The keys as of the beginning of the current log entry. The engine is only asked for keys that were not written
 * recently and that may exist. Only the applying thread uses it.
 */
final class RecentKeys implements KeySpace {
  private final RecentVersions recent;
  private final KeyFilter filter;
  private final KeySpace all;

  /** A transaction compares a key and then puts it. Searching all files for a new key twice was half of its cost. */
  private @Nullable Bytes lastAbsent;

  RecentKeys(RecentVersions recent, KeyFilter filter, KeySpace all) {
    this.recent = recent;
    this.filter = filter;
    this.all = all;
  }

  @Override
  public @Nullable Version get(Bytes key) {
    Version known = recent.get(key);
    assert known == null || isNewest(known) : "remembered a version of " + key + " that is not the newest";
    return known == null ? stored(key) : known;
  }

  private @Nullable Version stored(Bytes key) {
    if (lastAbsent != null && lastAbsent.equals(key)) {
      return null;
    }
    if (filter.excludes(key)) {
      assert all.get(key) == null : "the filter excludes " + key + ", which exists";
      return null;
    }
    Version version = all.get(key);
    if (version == null) {
      filter.countMiss();
      lastAbsent = key;
    }
    return version;
  }

  /** Does the lookup that the cache avoids, so only assertions call it. */
  private boolean isNewest(Version known) {
    Version stored = all.get(known.key());
    return stored != null && Arrays.equals(stored.row(), known.row());
  }

  @Override
  public Versions scan(KeyRange range) {
    return range.isSingle() ? new SingleVersion(get(range.from())) : all.scan(range);
  }

  @Override
  public long count(KeyRange range) {
    return all.count(range);
  }
}
