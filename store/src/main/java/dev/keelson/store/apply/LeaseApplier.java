package dev.keelson.store.apply;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.Lease;
import dev.keelson.store.mvcc.Version;
import dev.keelson.store.row.LeaseRow;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.row.Usage;
import java.util.ArrayList;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Grants, revokes and checkpoints leases. The leader's {@link dev.keelson.store.lease.Lessor} decides when a lease
 * expires; the state does not contain that.
 */
final class LeaseApplier {
  private LeaseApplier() {}

  static Optional<Lease> find(Draft draft, long id) {
    byte[] rowKey = RowKey.lease(id);
    return draft.unversionedRows().get(rowKey).map(row -> LeaseRow.decode(rowKey, row));
  }

  static Reply grant(Draft draft, Command.GrantLease grant) {
    if (find(draft, grant.id()).isPresent()) {
      return new Reply.Refused(draft.revision(), new Refusal.LeaseExists(grant.id()));
    }
    store(draft, new Lease(grant.id(), grant.ttlSeconds(), 0));
    draft.addBytes(Usage.LEASE_BYTES);
    draft.addEffect(new EntryEffect.LeaseGranted(grant.id(), grant.ttlSeconds()));
    return new Reply.LeaseGranted(draft.revision(), grant.id(), grant.ttlSeconds());
  }

  /** Deletes the lease, and its keys in one revision and in key order. */
  static Reply revoke(Draft draft, long id) {
    if (find(draft, id).isEmpty()) {
      return new Reply.Refused(draft.revision(), new Refusal.LeaseNotFound(id));
    }
    var next = new NextRevision(draft);
    for (Bytes key : attached(draft, id)) {
      DeleteApplier.deleteKey(draft, next, key, new ArrayList<>(1));
    }
    next.finish();
    draft.unversionedRows().delete(RowKey.lease(id));
    draft.addBytes(-Usage.LEASE_BYTES);
    draft.addEffect(new EntryEffect.LeaseRevoked(id));
    return new Reply.Done(draft.revision());
  }

  /** Skips unknown leases, which were revoked after the checkpoint was proposed. */
  static Reply checkpoint(Draft draft, Command.CheckpointLeases checkpoint) {
    for (Lease lease : checkpoint.leases()) {
      find(draft, lease.id()).ifPresent(known ->
          store(draft, new Lease(known.id(), known.ttlSeconds(), lease.remainingSeconds())));
    }
    return new Reply.Done(draft.revision());
  }

  private static void store(Draft draft, Lease lease) {
    draft.unversionedRows().put(RowKey.lease(lease.id()), LeaseRow.encode(lease));
  }

  /** Returns the keys whose newest version has the lease, including those that this entry has changed. */
  private static SortedSet<Bytes> attached(Draft draft, long id) {
    var keys = new TreeSet<>(draft.pendingKeys().keys(KeyRange.ALL).keySet());
    try (Rows rows = draft.reading().rows(RowKey.attachment(id, Bytes.EMPTY), RowKey.attachmentEnd(id))) {
      for (; rows.valid(); rows.next()) {
        keys.add(Bytes.wrap(rows.key(1 + Long.BYTES)));
      }
    }
    var newest = draft.newest();
    keys.removeIf(key -> {
      Version version = newest.get(key);
      return version == null || version.kv().lease() != id;
    });
    return keys;
  }
}
