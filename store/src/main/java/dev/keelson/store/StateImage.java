package dev.keelson.store;

import dev.keelson.store.engine.RowReader;
import dev.keelson.store.mvcc.CountedKeys;
import dev.keelson.store.mvcc.KeySpace;
import dev.keelson.store.mvcc.NewestKeys;
import dev.keelson.store.mvcc.OlderKeys;
import dev.keelson.store.row.StateRow;
import dev.keelson.store.v2.tree.TreeState;

/** The immutable state that readers see after a log entry: a database snapshot with its revision and counters. */
record StateImage(OpenState live, RowReader reading, StateRow state, TreeState tree) {
  static StateImage of(OpenState live) {
    return new StateImage(live, live.engine().snapshot(), live.applier().state(), live.applier().treeState());
  }

  /** Takes a new snapshot, which no longer pins the rows that were removed in the background. Thread-safe. */
  StateImage renewed() {
    RowReader renewed = live.engine().snapshot();
    byte[] row = renewed.get(StateRow.rowKey());
    byte[] treeRow = renewed.get(TreeState.rowKey());
    return new StateImage(live, renewed, row == null ? state : StateRow.decode(row),
        treeRow == null ? tree : TreeState.decode(treeRow));
  }

  boolean retain() {
    return reading.retain();
  }

  void release() {
    reading.close();
  }

  /** Returns the keys at {@code revision}, which must be readable. 0 or less means the current revision. */
  KeySpace keysAt(long revision) {
    boolean isOlder = revision > 0 && revision < state.revision();
    KeySpace keys = isOlder ? new OlderKeys(reading, revision) : new NewestKeys(reading, state.keyCount());
    return new CountedKeys(keys, isOlder ? revision : state.revision(), reading, state, live.counts());
  }
}
