package dev.keelson.store;

import dev.keelson.store.apply.CommandApplier;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.compaction.Compactor;
import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.mvcc.RangeCountCache;
import dev.keelson.store.row.FormatRow;
import dev.keelson.store.row.StateRow;
import dev.keelson.store.v2.tree.TreeState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** An opened state with the objects that work on it. Replaced as a whole when a snapshot is installed. */
record OpenState(Engine engine, CommandApplier applier, Compactor compactor, SortMemoryBudget sorting,
    RangeCountCache counts) {
  static OpenState open(Path directory, StoreSettings settings, LargeEntries entries) throws IOException {
    var engine = Engine.open(directory, settings.blockCacheBytes(), settings.memtableBytes());
    try {
      StateRow state = stateOf(engine);
      var applier = new CommandApplier(engine, state, treeStateOf(engine), settings.recentBytes(),
          entries.callbacksFor(engine), settings.writeBytes());
      return new OpenState(engine, applier, Compactor.start(engine, state.compactedTo()), new SortMemoryBudget(),
          new RangeCountCache());
    } catch (IOException | RuntimeException e) {
      engine.release();
      throw e;
    }
  }

  /** Returns the last entry that a checkpoint contains. */
  static LogPosition positionOf(Path checkpoint) throws IOException {
    byte[] row = Engine.readRow(checkpoint, StateRow.rowKey());
    return row == null ? LogPosition.START : StateRow.decode(row).applied();
  }

  /** Stops the background work. Open views remain usable, and the last one closes the files. */
  void close() {
    stopBackgroundWork();
    engine.release();
  }

  /** Closes a state that is never opened again. {@code afterwards} runs once its files are closed. */
  void retire(Runnable afterwards) {
    stopBackgroundWork();
    engine.retire(afterwards);
  }

  private void stopBackgroundWork() {
    engine.cancelCompactFiles();
    compactor.close();
    applier.close();
  }

  private static StateRow stateOf(Engine engine) throws IOException {
    var format = Optional.ofNullable(engine.newest().get(FormatRow.rowKey())).map(FormatRow::decode);
    var state = Optional.ofNullable(engine.newest().get(StateRow.rowKey())).map(StateRow::decode);
    if (format.isEmpty() && state.isEmpty()) {
      writeFormat(engine);
      return StateRow.INITIAL;
    }
    if (format.isEmpty() || !DataFormat.isReadable(format.get())) {
      throw new IOException(
          "the store in %s has format %s, but this release reads formats up to %d: run the release that wrote it"
              .formatted(engine.directory(), format.map(String::valueOf).orElse("unknown"), DataFormat.NEWEST));
    }
    return state.orElse(StateRow.INITIAL);
  }

  private static TreeState treeStateOf(Engine engine) {
    byte[] row = engine.newest().get(TreeState.rowKey());
    return row == null ? TreeState.INITIAL : TreeState.decode(row);
  }

  private static void writeFormat(Engine engine) {
    try (var batch = new Batch()) {
      batch.put(FormatRow.rowKey(), FormatRow.encode(DataFormat.FIRST));
      engine.write(batch);
    }
  }
}
