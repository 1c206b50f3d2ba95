package dev.keelson.store.apply;

import dev.keelson.store.engine.Batch;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.mvcc.Version;
import dev.keelson.store.row.EventRow;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.row.Usage;
import org.jspecify.annotations.Nullable;

/**
 * The revision that a command creates if it changes anything; each change in it gets the next sub-revision. Only the
 * applying thread uses it.
 *
 * <p>Rows written for a change: the new current version, the superseded version as history under the change's stamp, an
 * event under that stamp, and the key's presence row when the key is created or deleted.
 */
final class NextRevision {
  private final Draft draft;
  private final Batch batch;
  private final CommitRecorder recorder;
  private final long revision;
  private int sub;

  NextRevision(Draft draft) {
    this.draft = draft;
    this.batch = draft.batch();
    this.revision = draft.revision() + 1;
    this.recorder = new CommitRecorder(draft, revision);
  }

  /** Returns the revision for a reply: the old one before the first change, and the new one afterwards. */
  long replyRevision() {
    return sub == 0 ? draft.revision() : revision;
  }

  /** Writes a new version. {@code old} is the current one, or null if the key does not exist. */
  void put(Bytes key, @Nullable Version old, Bytes value, long lease) {
    KeyValue before = old == null ? null : old.kv();
    var kv = before == null
        ? KeyValue.of(key, revision, revision, 1, value, lease)
        : KeyValue.of(key, before.createRevision(), revision, before.version() + 1, value, lease);
    var version = Version.of(sub, kv);
    batch.put(RowKey.current(key), version.row());
    draft.addBytes(Usage.ofVersion(key, version.row()));
    if (old == null) {
      batch.put(RowKey.presence(key), RowKey.NOTHING);
      batch.put(RowKey.event(revision, sub), EventRow.encode(EventRow.Kind.CREATED, key));
      draft.keyCreated(key);
    } else {
      supersede(old, EventRow.Kind.UPDATED);
    }
    attach(key, before == null ? 0 : before.lease(), lease);
    recorder.put(version.kv(), old);
    draft.pendingKeys().put(version, revision, sub);
    sub++;
  }

  /** Deletes the current version. The caller must inform {@link PendingKeys}, of this key or of the whole range. */
  void delete(Version old) {
    Bytes key = old.key();
    batch.delete(RowKey.current(key));
    batch.delete(RowKey.presence(key));
    draft.keyDeleted();
    supersede(old, EventRow.Kind.DELETED);
    attach(key, old.kv().lease(), 0);
    recorder.delete(key, old);
    sub++;
  }

  long revision() {
    return revision;
  }

  /** Returns the sub-revision of the last change. */
  int lastSub() {
    return sub - 1;
  }

  /** Ends the command: the revision becomes the store's if anything changed. */
  void finish() {
    if (sub > 0) {
      draft.commit(recorder.commit());
    }
  }

  private void supersede(Version old, EventRow.Kind kind) {
    batch.put(RowKey.history(old.key(), revision, sub), old.row());
    batch.put(RowKey.event(revision, sub, old.row().length), EventRow.encode(kind, old.key()));
  }

  private void attach(Bytes key, long from, long to) {
    if (from == to) {
      return;
    }
    if (from != 0) {
      batch.delete(RowKey.attachment(from, key));
    }
    if (to != 0) {
      batch.put(RowKey.attachment(to, key), RowKey.NOTHING);
    }
  }
}
