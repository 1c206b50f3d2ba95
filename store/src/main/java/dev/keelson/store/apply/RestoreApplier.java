package dev.keelson.store.apply;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.FieldReader;
import dev.keelson.store.command.FieldWriter;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.command.RestorePart;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.mvcc.Version;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.row.StateRow;
import dev.keelson.store.row.Usage;
import java.util.Optional;

/** Imports a state from another etcd, part by part. Its history is not imported: it counts as compacted. */
final class RestoreApplier {
  private static final byte[] PROGRESS = RowKey.meta("restoring");

  private RestoreApplier() {}

  /** Refuses writes during an import. They would mix with the imported keys, and the later parts would be skipped. */
  static Optional<Refusal> refusal(Draft draft, Command command) {
    return draft.revision() == StateRow.INITIAL.revision() && touchesKeys(command)
        && draft.unversionedRows().get(PROGRESS).isPresent() ? Optional.of(new Refusal.Restoring()) : Optional.empty();
  }

  private static boolean touchesKeys(Command command) {
    return switch (command) {
      case Command.Put _, Command.DeleteRange _, Command.Txn _, Command.Compact _, Command.RevokeLease _ -> true;
      case Command.GrantLease _, Command.CheckpointLeases _, Command.RaiseAlarm _, Command.DisarmAlarm _,
          Command.BootstrapMembers _, Command.PublishMember _, Command.AddMember _, Command.RemoveMember _,
          Command.PromoteMember _, Command.ChangeMember _, Command.Tree _, Command.Auth _, Command.Restore _,
          Command.RaiseFormat _ -> false;
    };
  }

  /** Applies a part. Skips it if another member's copy came first, or if the store has been written to. */
  static Reply restore(Draft draft, RestorePart part) {
    if (draft.revision() == StateRow.INITIAL.revision() && isNext(draft, part)) {
      part.rows().forEach(row -> importRow(draft, row));
      if (part.revision() == 0) {
        long next = part.rows().isEmpty() ? part.step() : part.step() + 1; // an empty part only announces the source
        byte[] progress = new FieldWriter().bytes(part.source()).number(next).toByteArray();
        draft.unversionedRows().put(PROGRESS, progress);
      } else {
        draft.unversionedRows().delete(PROGRESS);
        draft.finishRestore(part.revision());
      }
    }
    return new Reply.Done(draft.revision());
  }

  private static boolean isNext(Draft draft, RestorePart part) {
    Optional<byte[]> progress = draft.unversionedRows().get(PROGRESS);
    if (progress.isEmpty()) {
      return part.step() == 0;
    }
    var known = new FieldReader(progress.get(), 0, progress.get().length);
    return known.bytes().equals(part.source()) && known.number() == part.step();
  }

  private static void importRow(Draft draft, RestorePart.Row row) {
    Bytes key = row.kv().key();
    UnversionedRows rows = draft.unversionedRows();
    Optional<Version> old = rows.get(RowKey.current(key)).map(bytes -> new Version(key, bytes));
    old.map(version -> version.kv().lease()).filter(lease -> lease != 0)
        .ifPresent(lease -> rows.delete(RowKey.attachment(lease, key)));
    old.ifPresent(version -> draft.addBytes(-Usage.ofVersion(key, version.row())));
    if (row.deleted()) {
      old.ifPresent(_ -> remove(draft, key));
      return;
    }
    byte[] version = Version.of((int) row.sub(), row.kv()).row();
    rows.put(RowKey.current(key), version);
    draft.addBytes(Usage.ofVersion(key, version));
    if (row.kv().lease() != 0) {
      rows.put(RowKey.attachment(row.kv().lease(), key), RowKey.NOTHING);
    }
    if (old.isEmpty()) {
      rows.put(RowKey.presence(key), RowKey.NOTHING);
      draft.keyCreated(key);
    }
  }

  private static void remove(Draft draft, Bytes key) {
    draft.unversionedRows().delete(RowKey.current(key));
    draft.unversionedRows().delete(RowKey.presence(key));
    draft.keyDeleted();
  }
}
