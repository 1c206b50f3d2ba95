package dev.keelson.store;

/**
 * Settings of the store that an operator can change.
 *
 * @param blockCacheBytes RocksDB's cache for blocks, indexes and filters, all together
 * @param memtableBytes the total size of the memtables
 * @param recentBytes the cache of recently written keys, which speeds up their next write
 * @param writeBytes the largest write batch. A log entry that changes more is written in parts, which costs two
 *     flushes. Puts alone rarely reach it
 */
public record StoreSettings(long blockCacheBytes, long memtableBytes, long recentBytes, long writeBytes) {
  public static final StoreSettings DEFAULT = new StoreSettings(64L << 20, 64L << 20, 32L << 20, 16L << 20);

  /** Divides memory among the three caches in the proportions of the default, which has 160 MiB. */
  public static StoreSettings withCaches(long bytes) {
    return new StoreSettings(bytes * 2 / 5, bytes * 2 / 5, bytes / 5, DEFAULT.writeBytes);
  }
}
