package dev.keelson.store.engine;

import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;

/**
 * Read access to the rows: to a snapshot, or to the newest state. Thread-safe, except for {@link #pin} and
 * {@link #unpin}.
 *
 * <p>A snapshot is reference-counted: its creator and each caller of {@link #retain} close it once, after its cursors.
 */
public final class RowReader implements AutoCloseable {
  private final Engine engine;
  private final RocksDB db;
  private final ReadOptions options;
  private final @Nullable Snapshot snapshot;
  private @Nullable Snapshot pin; // only the applying thread uses it
  private final ReferenceCount references;
  private final boolean fillsCache;

  private RowReader(Engine engine, RocksDB db, @Nullable Snapshot snapshot) {
    this.engine = engine;
    this.db = db;
    this.snapshot = snapshot;
    this.options = new ReadOptions();
    this.references = new ReferenceCount();
    this.fillsCache = true;
    if (snapshot != null) {
      options.setSnapshot(snapshot);
    }
  }

  private RowReader(RowReader cached) {
    this.engine = cached.engine;
    this.db = cached.db;
    this.snapshot = cached.snapshot;
    this.options = cached.options;
    this.references = cached.references;
    this.fillsCache = false;
  }

  static RowReader newest(Engine engine, RocksDB db) {
    return new RowReader(engine, db, null);
  }

  static RowReader pinned(Engine engine, RocksDB db) {
    return new RowReader(engine, db, db.getSnapshot());
  }

  /**
   * Returns a reader with the same reference count, whose cursors do not fill the block cache. Rows that are read only
   * once would otherwise evict the blocks that clients need.
   */
  public RowReader uncached() {
    return new RowReader(this);
  }

  /** Freezes a reader of the newest state at the current snapshot, until {@link #unpin}. */
  public void pin() {
    Snapshot now = db.getSnapshot();
    options.setSnapshot(now);
    pin = now;
  }

  public void unpin() {
    Snapshot last = pin;
    if (last != null) {
      pin = null;
      options.setSnapshot(null);
      db.releaseSnapshot(last);
      last.close();
    }
  }

  /** Acquires a reference. Returns false if the reader is closed. */
  public boolean retain() {
    return references.retain();
  }

  public byte @Nullable [] get(byte[] key) {
    try {
      return db.get(options, key);
    } catch (RocksDBException e) {
      throw engine.failure("read from", e);
    }
  }

  /** Reads a row from memory, and throws if that would need the disk. */
  public byte @Nullable [] getFromMemory(byte[] key) throws NotInMemory {
    try (var held = new ReadOptions(options).setReadTier(ReadTier.BLOCK_CACHE_TIER)) {
      return db.get(held, key);
    } catch (RocksDBException e) {
      Status status = e.getStatus();
      if (status != null && status.getCode() == Status.Code.Incomplete) {
        throw new NotInMemory();
      }
      throw engine.failure("read from", e);
    }
  }

  /** Opens a cursor at the first of the rows from {@code from} (included) to {@code to} (excluded). */
  public Rows rows(byte[] from, byte[] to) {
    var end = new Slice(to);
    var bounded = new ReadOptions(options).setIterateUpperBound(end).setFillCache(fillsCache);
    var rows = new Rows(engine, db.newIterator(bounded), bounded, end);
    rows.seek(from);
    return rows;
  }

  @Override
  public void close() {
    if (!references.release()) {
      return;
    }
    options.close();
    if (snapshot != null) {
      db.releaseSnapshot(snapshot);
      snapshot.close();
      engine.release();
    }
  }
}
