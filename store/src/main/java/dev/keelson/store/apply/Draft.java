package dev.keelson.store.apply;

import dev.keelson.store.command.LogPosition;
import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.RowReader;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Commit;
import dev.keelson.store.mvcc.KeySpace;
import dev.keelson.store.mvcc.NewestKeys;
import dev.keelson.store.mvcc.OlderKeys;
import dev.keelson.store.row.StateRow;
import java.util.ArrayList;
import java.util.List;

/**
 * The changes of one log entry before they are written. The engine's rows stay unchanged until the batch is written, so
 * everything up to the entry's first revision is read from them, and everything later from {@link PendingKeys}. Only
 * the applying thread uses it.
 */
final class Draft {
  private final StateRow before;
  private final RowReader reading;
  private final Batch batch;
  private final KeyFilter filter;
  private final KeySpace base;
  private final PendingKeys pendingKeys = new PendingKeys();
  private final UnversionedRows unversionedRows;
  private final List<Commit> commits = new ArrayList<>();
  private final List<EntryEffect> effects = new ArrayList<>();
  private long revision;
  private long compactedTo;
  private long keyCount;
  private long bytesAdded;

  Draft(StateRow before, RowReader reading, Batch batch, RecentVersions recent, KeyFilter filter) {
    this.before = before;
    this.reading = reading;
    this.batch = batch;
    this.filter = filter;
    // Most ranges that a write scans are those that it deletes.
    this.base = new RecentKeys(recent, filter, new NewestKeys(reading.uncached(), before.keyCount()));
    this.unversionedRows = new UnversionedRows(reading, batch);
    this.revision = before.revision();
    this.compactedTo = before.compactedTo();
    this.keyCount = before.keyCount();
  }

  long revision() {
    return revision;
  }

  long compactedTo() {
    return compactedTo;
  }

  Batch batch() {
    return batch;
  }

  RowReader reading() {
    return reading;
  }

  PendingKeys pendingKeys() {
    return pendingKeys;
  }

  UnversionedRows unversionedRows() {
    return unversionedRows;
  }

  /** Returns the keys with all of this entry's changes so far. */
  KeySpace newest() {
    return new DraftKeys(base, pendingKeys, Long.MAX_VALUE);
  }

  KeySpace at(long readRevision) {
    return readRevision < before.revision() ? new OlderKeys(reading, readRevision)
        : new DraftKeys(base, pendingKeys, readRevision);
  }

  void keyCreated(Bytes key) {
    keyCount++;
    filter.add(key);
  }

  void keyDeleted() {
    keyCount--;
  }

  /** Adds to the {@link dev.keelson.store.row.Usage}; negative for data that is removed without leaving history. */
  void addBytes(long bytes) {
    bytesAdded += bytes;
  }

  long bytesAdded() {
    return bytesAdded;
  }

  void compact(long upTo) {
    compactedTo = upTo;
    effects.add(new EntryEffect.Compacted(upTo));
  }

  /** Completes an import: sets the revision, and marks all history as compacted. */
  void finishRestore(long at) {
    revision = at;
    compactedTo = at;
    effects.add(new EntryEffect.Replaced(at));
  }

  void addEffect(EntryEffect entryEffects) {
    effects.add(entryEffects);
  }

  void commit(Commit commit) {
    revision = commit.revision();
    commits.add(commit);
  }

  StateRow stateAt(LogPosition position) {
    return new StateRow(revision, compactedTo, keyCount, position);
  }

  List<Commit> commits() {
    return commits;
  }

  List<EntryEffect> effects() {
    return effects;
  }
}
