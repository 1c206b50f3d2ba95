package dev.keelson.store.v2.tree;

import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads and writes the tree's rows for one log entry, on the applying thread. Reads see the entry's changes. */
final class TreeRows {
  private final RowReader reading;
  private final Batch batch;
  private final TreeMap<Bytes, Optional<byte[]>> touched = new TreeMap<>();
  private final List<Erased> erased = new ArrayList<>();

  @FunctionalInterface
  interface Visitor {
    /** May change rows; the walk does not see that. Returns false to end the walk. */
    boolean visit(byte[] key, byte[] value);
  }

  TreeRows(RowReader reading, Batch batch) {
    this.reading = reading;
    this.batch = batch;
  }

  /** A range whose rows are deleted, except for those put afterwards. */
  private record Erased(Bytes from, Bytes to) {
    boolean covers(Bytes key) {
      return from.compareTo(key) <= 0 && key.compareTo(to) < 0;
    }
  }

  byte @Nullable [] get(byte[] key) {
    var wrapped = Bytes.wrap(key);
    Optional<byte[]> seen = touched.get(wrapped);
    if (seen != null) {
      return seen.orElse(null);
    }
    return erasedRangeOf(wrapped).isPresent() ? null : reading.get(key);
  }

  void put(byte[] key, byte[] value) {
    batch.put(key, value);
    touched.put(Bytes.wrap(key), Optional.of(value));
  }

  void delete(byte[] key) {
    batch.delete(key);
    touched.put(Bytes.wrap(key), Optional.empty());
  }

  /** Deletes a range of rows without tracking each. */
  void erase(byte[] from, byte[] to) {
    batch.deleteRange(from, to);
    var range = new Erased(Bytes.wrap(from), Bytes.wrap(to));
    touched.subMap(range.from(), range.to()).clear();
    erased.add(range);
  }

  /** Deletes a row without tracking it. The entry may still read it, and must recognize it as stale. */
  void deleteUntracked(byte[] key) {
    batch.delete(key);
    touched.remove(Bytes.wrap(key));
  }

  /** Returns the batch, for writing rows that the entry does not read. */
  Batch untrackedBatch() {
    return batch;
  }

  /** Visits the rows from {@code from} to {@code to} in order, including the entry's changes. */
  void walk(byte[] from, byte[] to, Visitor step) {
    var changes = new TreeMap<>(touched.subMap(Bytes.wrap(from), Bytes.wrap(to)));
    try (Rows rows = reading.rows(from, to)) {
      while (rows.valid()) {
        var key = Bytes.wrap(rows.key(0));
        Optional<Erased> erasedRange = erasedRangeOf(key);
        if (erasedRange.isPresent()) {
          rows.seek(erasedRange.get().to().array());
          continue;
        }
        // The entry's change replaces the engine's row.
        boolean touchedHere = changes.containsKey(key);
        if (!walkTo(changes, touchedHere ? key.successor() : key, step)
            || (!touchedHere && !step.visit(key.array(), rows.value()))) {
          return;
        }
        rows.next();
      }
    }
    walkTo(changes, null, step);
  }

  /** Visits the entry's puts before {@code end}, or all of them if it is null. */
  private static boolean walkTo(NavigableMap<Bytes, Optional<byte[]>> changes, @Nullable Bytes end, Visitor step) {
    while (!changes.isEmpty() && (end == null || changes.firstKey().compareTo(end) < 0)) {
      Map.Entry<Bytes, Optional<byte[]>> first = changes.pollFirstEntry();
      boolean proceed = first.getValue().map(row -> step.visit(first.getKey().array(), row)).orElse(true);
      if (!proceed) {
        return false;
      }
    }
    return true;
  }

  private Optional<Erased> erasedRangeOf(Bytes key) {
    return erased.isEmpty() ? Optional.empty() : erased.stream().filter(range -> range.covers(key)).findFirst();
  }
}
