package dev.keelson.store.engine;

import dev.keelson.store.model.DamagedData;
import dev.keelson.store.model.StoreFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteOptions;

/**
 * An open RocksDB database of sorted rows. Thread-safe, except for {@link #applying}.
 *
 * <p>It stays open as long as it is in use: by its owner, and by every {@link RowReader}. So a reader that is still
 * busy while the store is closed or replaced continues undisturbed, and the last user frees the native memory.
 *
 * <p>There is one column family and no write-ahead log, because the replicated log has that role. A batch is atomic,
 * and memory tables reach the disk in the order in which they were written, so the state after a crash is always a
 * prefix of what was written.
 */
public final class Engine {
  private final Path directory;
  private final Tuning tuning;
  private final RocksDB db;
  private final WriteOptions writeOptions;
  private final CompactRangeOptions rewriteOptions;
  private final RowReader newest;
  private final RowReader applying;
  private final ReferenceCount references = new ReferenceCount();
  private Runnable onClosed = () -> {};
  private volatile @Nullable String damage;

  private Engine(Path directory, Tuning tuning, RocksDB db) {
    this.directory = directory;
    this.tuning = tuning;
    this.db = db;
    this.writeOptions = new WriteOptions().setDisableWAL(true);
    this.rewriteOptions = new CompactRangeOptions().setExclusiveManualCompaction(false).setCanceled(false)
        .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
    this.newest = RowReader.newest(this, db);
    this.applying = RowReader.newest(this, db);
  }

  /** Opens or creates the database in {@code directory}; its parent must exist. */
  public static Engine open(Path directory, long blockCacheBytes, long memtableBytes) throws IOException {
    RocksDB.loadLibrary();
    var tuning = new Tuning(blockCacheBytes, memtableBytes);
    try {
      return new Engine(directory, tuning, RocksDB.open(tuning.options(), directory.toString()));
    } catch (RocksDBException e) {
      tuning.close();
      throw new IOException("cannot open the store in " + directory + ": " + withRemedy(e), Corruption.classify(e));
    }
  }

  private static String withRemedy(RocksDBException failure) {
    var cause = String.valueOf(failure.getMessage()).replace('\n', ' ').strip();
    var status = failure.getStatus();
    return status == null || status.getCode() != Status.Code.Corruption ? cause
        : cause + "; the store is damaged: if the other members are healthy, replace this one (for a server: \"keelson"
            + " remove\", \"keelson reset\", \"keelson join --as=server\"); otherwise restore a backup (\"keelson"
            + " restore FILE\") or a snapshot (\"keelson-etcdutl snapshot restore\")";
  }

  /** Reads one row of a database that no process has open, such as a checkpoint; null if it does not exist. */
  public static byte @Nullable [] readRow(Path directory, byte[] key) throws IOException {
    RocksDB.loadLibrary();
    try (var options = new Options(); var db = RocksDB.openReadOnly(options, directory.toString())) {
      return db.get(key);
    } catch (RocksDBException e) {
      throw new IOException("cannot read the store in " + directory + ": " + e.getMessage(), e);
    }
  }

  public Path directory() {
    return directory;
  }

  /** Acquires a reference, which must be released. Returns false if the engine is closed. */
  public boolean retain() {
    return references.retain();
  }

  public void release() {
    if (references.release()) {
      newest.close();
      applying.close();
      writeOptions.close();
      rewriteOptions.close();
      db.close();
      tuning.close();
      onClosed.run();
    }
  }

  /** Stops background work, and releases the owner's reference. {@code then} runs after the last one is released. */
  public void retire(Runnable then) {
    onClosed = then;
    db.cancelAllBackgroundWork(true);
    release();
  }

  /** Writes the batch atomically. It is visible at once, and durable after {@link #flush}. */
  public void write(Batch batch) {
    try {
      db.write(writeOptions, batch.rows());
    } catch (RocksDBException e) {
      throw failure("write to", e);
    }
  }

  /** Returns a reader that always sees the latest writes. It lives as long as the engine; do not close it. */
  public RowReader newest() {
    return newest;
  }

  /** Returns the applying thread's own reader of the latest writes, which that thread may pin to a snapshot. */
  public RowReader applying() {
    return applying;
  }

  /** Reads the state of this moment until it is closed. */
  public RowReader snapshot() {
    if (!references.retain()) {
      throw new IllegalStateException("the store in " + directory + " is closed");
    }
    return RowReader.pinned(this, db);
  }

  public void flush() throws IOException {
    try (var options = new FlushOptions().setWaitForFlush(true)) {
      db.flush(options);
    } catch (RocksDBException e) {
      throw new IOException("cannot flush the store in " + directory + ": " + e.getMessage(), recordDamage(e));
    }
  }

  /** Copies the durable state, after a flush, into {@code target}, which must not exist, by hard links if possible. */
  public void checkpoint(Path target) throws IOException {
    try (var checkpoint = Checkpoint.create(db)) {
      checkpoint.createCheckpoint(target.toString());
    } catch (RocksDBException e) {
      throw new IOException("cannot copy the store in " + directory + " to " + target + ": " + e.getMessage(), e);
    }
  }

  /** Rewrites all files, so that space of removed rows returns to the disk. */
  public void compactFiles() throws IOException {
    try {
      db.compactRange(null, null, null, rewriteOptions);
    } catch (RocksDBException e) {
      if (!rewriteOptions.canceled()) {
        throw new IOException("cannot compact the store in " + directory + ": " + e.getMessage(), recordDamage(e));
      }
    }
  }

  /** Makes {@link #compactFiles} return early, now and from now on. Called before closing. */
  public void cancelCompactFiles() {
    rewriteOptions.setCanceled(true);
  }

  /** Enables or disables RocksDB's automatic compactions, which are enabled after {@link #open}. */
  public void allowMerges(boolean allowed) {
    try {
      db.setOptions(MutableColumnFamilyOptions.builder().setDisableAutoCompactions(!allowed).build());
    } catch (RocksDBException e) {
      throw failure("write to", e); // RocksDB writes its options to a file
    }
  }

  /** Returns the number of files in level 0. */
  public long unmergedFiles() {
    try {
      return Long.parseLong(db.getProperty("rocksdb.num-files-at-level0"));
    } catch (RocksDBException e) {
      throw failure("measure", e);
    }
  }

  /** Returns the size of the files and memtables. */
  public long sizeBytes() {
    return property("rocksdb.total-sst-files-size") + property("rocksdb.cur-size-all-mem-tables");
  }

  /** Estimates the size in files of the rows from {@code from} (included) to {@code to} (excluded). */
  public long fileBytes(byte[] from, byte[] to) {
    try (var start = new Slice(from); var end = new Slice(to)) {
      return db.getApproximateSizes(List.of(new Range(start, end)), SizeApproximationFlag.INCLUDE_FILES)[0];
    }
  }

  /** Estimates the size in files and memtables of the rows from {@code from} (included) to {@code to} (excluded). */
  public long sizeBytes(byte[] from, byte[] to) {
    try (var start = new Slice(from); var end = new Slice(to)) {
      return db.getApproximateSizes(List.of(new Range(start, end)),
          SizeApproximationFlag.INCLUDE_FILES, SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
    }
  }

  StoreFailure failure(String doing, RocksDBException cause) {
    return new StoreFailure("cannot " + doing + " the store in " + directory + ": " + cause.getMessage(),
        recordDamage(cause));
  }

  /** Returns the damage that an operation has found since the database was opened. */
  public Optional<String> damage() {
    return Optional.ofNullable(damage);
  }

  private Exception recordDamage(RocksDBException failure) {
    var classified = Corruption.classify(failure);
    if (classified instanceof DamagedData) {
      damage = classified.getMessage();
    }
    return classified;
  }

  private long property(String name) {
    try {
      return db.getLongProperty(name);
    } catch (RocksDBException e) {
      throw failure("measure", e);
    }
  }
}
