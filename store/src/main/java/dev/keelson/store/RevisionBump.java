package dev.keelson.store;

import dev.keelson.store.disk.StoreDirectory;
import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.row.StateRow;
import java.io.IOException;
import java.nio.file.Path;

/** Raises the revision of a closed store. The skipped revisions have no events, so all history is compacted. */
public final class RevisionBump {
  private RevisionBump() {}

  /** Sets the revision and flushes it to disk. {@code revision} must be above the store's. */
  public static void to(long revision, Path directory) throws IOException {
    var settings = StoreSettings.DEFAULT;
    var engine = Engine.open(
        StoreDirectory.open(directory).live(), settings.blockCacheBytes(), settings.memtableBytes());
    try (var batch = new Batch()) {
      byte[] row = engine.newest().get(StateRow.rowKey());
      StateRow state = row == null ? StateRow.INITIAL : StateRow.decode(row);
      if (revision <= state.revision()) {
        throw new IllegalArgumentException("revision " + revision + " is not above " + state.revision());
      }
      batch.put(StateRow.rowKey(), new StateRow(revision, revision, state.keyCount(), state.applied()).encode());
      engine.write(batch);
      engine.flush();
    } finally {
      engine.release();
    }
  }
}
