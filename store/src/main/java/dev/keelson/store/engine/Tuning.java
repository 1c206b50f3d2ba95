package dev.keelson.store.engine;

import static java.util.Objects.requireNonNull;

import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Filter;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;

/**
 * RocksDB's options, and the native objects behind them.
 *
 * <p>{@code blockCacheBytes} covers blocks, indexes and filters. The {@link #MEMTABLES} memtables are separate. With
 * one column family, their number bounds their memory: when all are full, writes wait for the flush, and no
 * write-buffer manager is needed.
 *
 * <p>Filters and indexes are partitioned into blocks. Otherwise the filter of a file with a million small rows is
 * larger than a shard of the cache, which then never holds it: each look-up in that file read the whole filter again,
 * and point reads at a million keys were six times slower (docs/decisions/0001-layout-on-disk.md).
 */
final class Tuning implements AutoCloseable {
  /** The number of memtables: one takes writes, four are flushed, the rest absorb bursts. Small ones insert faster. */
  private static final int MEMTABLES = 8;

  /** The number of memtables flushed into one file, which keeps only the newest of a key's current rows. */
  private static final int MEMTABLES_PER_FILE = 4;

  /**
   * Most merged data is in the spaces of current rows and of history, whose keys arrive in no order, so each merge with
   * the first level rewrites nearly all of it. Therefore merges are rare; filters keep reads of the many files cheap.
   */
  private static final int FILES_BEFORE_MERGE = 8;

  /** Small enough for point reads, large enough that the index of a million keys takes about a megabyte. */
  private static final int BLOCK_BYTES = 8 << 10;

  /** One false positive in a hundred absent keys. */
  private static final int BLOOM_BITS_PER_KEY = 10;

  /**
   * The share of a memtable for its Bloom filter: 8 bits for a row of 50 bytes. It saves a fifth of the lookup of an
   * absent key. A larger filter misses the CPU cache more often.
   */
  private static final double MEMTABLE_BLOOM_RATIO = 0.02;

  /** One flush and one compaction; the machines we aim at have two cores. */
  private static final int BACKGROUND_JOBS = 2;

  private static final long LOG_FILE_BYTES_MAX = 1 << 20;

  private final Cache cache;
  private final Filter filter;
  private final Options options;

  Tuning(long blockCacheBytes, long memtableBytes) {
    cache = new LRUCache(blockCacheBytes);
    filter = new BloomFilter(BLOOM_BITS_PER_KEY, false);
    options = withInsertHints();
    setMemory(memtableBytes);
    setHousekeeping();
  }

  Options options() {
    return options;
  }

  /**
   * A memtable remembers its last insert for each prefix of two bytes, and searches from there. So events and counters
   * need no search, and the sorted rows of a {@link Batch} a short one. The Java API has no setter for this option.
   */
  private static Options withInsertHints() {
    var properties = new Properties();
    properties.setProperty("memtable_insert_with_hint_prefix_extractor", "fixed:2");
    try (var family = ColumnFamilyOptions.getColumnFamilyOptionsFromProps(properties); var database = new DBOptions()) {
      return new Options(database, requireNonNull(family, "RocksDB rejects the options " + properties));
    }
  }

  private void setMemory(long memtableBytes) {
    options.setTableFormatConfig(new BlockBasedTableConfig()
        .setBlockCache(cache)
        .setFilterPolicy(filter)
        .setWholeKeyFiltering(true)
        .setCacheIndexAndFilterBlocks(true)
        .setPinL0FilterAndIndexBlocksInCache(true)
        .setOptimizeFiltersForMemory(true)
        .setIndexType(IndexType.kTwoLevelIndexSearch)
        .setPartitionFilters(true)
        .setPinTopLevelIndexAndFilter(true)
        .setBlockSize(BLOCK_BYTES)
        .setFormatVersion(6));
    options.setWriteBufferSize(memtableBytes / MEMTABLES);
    options.setMaxWriteBufferNumber(MEMTABLES);
    options.setMinWriteBufferNumberToMerge(MEMTABLES_PER_FILE);
    options.setMemtablePrefixBloomSizeRatio(MEMTABLE_BLOOM_RATIO);
    options.setMemtableWholeKeyFiltering(true);
    // Only the last level is compressed, because the others are soon merged again.
    options.setCompressionType(CompressionType.NO_COMPRESSION);
    options.setBottommostCompressionType(CompressionType.LZ4_COMPRESSION);
    options.setLevel0FileNumCompactionTrigger(FILES_BEFORE_MERGE);
    options.setLevelCompactionDynamicLevelBytes(true);
  }

  private void setHousekeeping() {
    options.setCreateIfMissing(true);
    options.setMaxBackgroundJobs(BACKGROUND_JOBS);
    options.setAvoidUnnecessaryBlockingIO(true);
    options.setSkipStatsUpdateOnDbOpen(true);
    options.setStatsDumpPeriodSec(0);
    options.setStatsPersistPeriodSec(0);
    options.setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
    options.setMaxLogFileSize(LOG_FILE_BYTES_MAX);
    options.setKeepLogFileNum(2);
  }

  @Override
  public void close() {
    options.close();
    filter.close();
    cache.close();
  }
}
