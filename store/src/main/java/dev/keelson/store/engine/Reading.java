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
 * Read access to the rows: to a snapshot, or to the newest state. Any thread.
 *
 * <p>A snapshot is reference-counted: whoever took it and everybody who called {@link #hold} closes it once, after its
 * cursors.
 */
public final class Reading implements AutoCloseable {
  private final Engine engine;
  private final RocksDB db;
  private final ReadOptions options;
  private final @Nullable Snapshot snapshot;
  private @Nullable Snapshot pin; // the applying thread's, for its own reading
  private final ReferenceCount references;
  private final boolean fillsCache;

  private Reading(Engine engine, RocksDB db, @Nullable Snapshot snapshot) {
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

  private Reading(Reading cached) {
    this.engine = cached.engine;
    this.db = cached.db;
    this.snapshot = cached.snapshot;
    this.options = cached.options;
    this.references = cached.references;
    this.fillsCache = false;
  }

  static Reading newest(Engine engine, RocksDB db) {
    return new Reading(engine, db, null);
  }

  static Reading pinned(Engine engine, RocksDB db) {
    return new Reading(engine, db, db.getSnapshot());
  }

  /**
   * This reading with the same holders, whose cursors add nothing to the block cache. For rows that are read only once:
   * they would take all its memory, and push out the blocks that clients need.
   */
  public Reading uncached() {
    return new Reading(this);
  }

  /** Shows what there is now until {@link #unpin}, whatever is written. For a reading of whatever is newest. */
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

  /** For one more holder; false when the last one has closed it. */
  public boolean hold() {
    return references.enter();
  }

  public byte @Nullable [] get(byte[] key) {
    try {
      return db.get(options, key);
    } catch (RocksDBException e) {
      throw engine.failure("read from", e);
    }
  }

  /** As {@link #get}, but never waits for the disk. */
  public byte @Nullable [] getHeld(byte[] key) throws NotInMemory {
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

  /** A cursor over the rows from {@code from} (included) to {@code to} (excluded), standing at the first. */
  public Rows rows(byte[] from, byte[] to) {
    var end = new Slice(to);
    var bounded = new ReadOptions(options).setIterateUpperBound(end).setFillCache(fillsCache);
    var rows = new Rows(engine, db.newIterator(bounded), bounded, end);
    rows.seek(from);
    return rows;
  }

  @Override
  public void close() {
    if (!references.leave()) {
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
