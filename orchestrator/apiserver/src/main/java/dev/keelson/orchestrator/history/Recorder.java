package dev.keelson.orchestrator.history;

import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.ChangeRecord.Summary;
import dev.keelson.orchestrator.history.HistorySettings.Churn;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.ChangeLog;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.Attachment;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.StoreRefusals;
import dev.keelson.orchestrator.storage.Swap;
import dev.keelson.orchestrator.value.Trees;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Records each change by adding a record and the replaced version to its transaction. The newest version is the object
 * itself, so a create copies nothing. If the store has no room, the change goes unrecorded. Thread-safe.
 */
public final class Recorder implements ChangeLog {
  /** Two versions of a large object exceed the store's default limit of 1.5 MiB for a request. */
  private static final int TRANSACTION_BYTES_MAX = 1 << 20;

  private final ObjectStore store;
  private final HistorySettings settings;
  private final Trimmer trimmer;
  private final InstantSource clock;

  public Recorder(ObjectStore store, HistorySettings settings, Trimmer trimmer, InstantSource clock) {
    this.store = store;
    this.settings = settings;
    this.trimmer = trimmer;
    this.clock = clock;
  }

  @Override
  public Swap write(Change change, Function<List<Attachment>, Swap> transaction) {
    if (!isRecorded(change)) {
      return transaction.apply(List.of());
    }
    var record = record(change).encode();
    var replaced = change.old().map(old -> JsonText.compact(old, change.resource().shape()));
    int bytes = record.length + replaced.map(value -> value.length).orElse(0);
    var object = change.old().or(change::object).orElseThrow();
    // The store writes a key several times, so a hash stands for the uid.
    var id = change.old().map(Metadata::resourceVersion)
        .orElseGet(() -> Integer.toHexString(Metadata.uid(object).hashCode()));
    var key = new HistoryKey(clock.millis(), ObjectName.of(change.resource(), object), id, bytes);
    if (!store.hasSpareQuota(change.bytes() + bytes)) {
      return writeUnrecorded(key, transaction, "less than a quarter of the store's quota is free");
    }
    boolean fits = change.bytes() + bytes <= TRANSACTION_BYTES_MAX;
    var attachments = new ArrayList<>(List.of(new Attachment(key.recordKey(), record)));
    replaced.filter(_ -> fits).ifPresent(value -> attachments.add(new Attachment(key.replacedKey(), value)));
    Swap swap;
    try {
      swap = transaction.apply(attachments);
    } catch (Refusal refusal) {
      if (!StoreRefusals.maySucceedInPart(refusal)) {
        throw refusal;
      }
      return writeUnrecorded(key, transaction, refusal.text());
    }
    if (swap instanceof Swap.Succeeded) {
      replaced.filter(_ -> !fits).ifPresent(value -> putSeparately(key, value));
      trimmer.added(key);
    }
    return swap;
  }

  private boolean isRecorded(Change change) {
    if (!settings.isOn() || !settings.covers(change.resource())) {
      return false;
    }
    if (change.old().isEmpty() || change.object().isEmpty()) {
      return true;
    }
    // The approval of a certificate request is a decision of a user, although it is stored in the status.
    boolean status = settings.included().contains(Churn.STATUS) || change.author().subresource().equals("approval");
    boolean lease = settings.included().contains(Churn.LEASES);
    return !Trees.same(Fingerprint.content(change.old().get(), status, lease),
        Fingerprint.content(change.object().get(), status, lease));
  }

  private static ChangeRecord record(Change change) {
    var replaced = change.old().map(old -> Summary.of(change.resource(), old));
    var result = change.object().map(object -> Summary.of(change.resource(), object, 0, 0)).or(() -> replaced);
    var operation = replaced.isEmpty() ? Operation.CREATE
        : change.object().isEmpty() ? Operation.DELETE : Operation.UPDATE;
    return new ChangeRecord(0, operation, change.author(), result.orElseThrow(), replaced);
  }

  private Swap writeUnrecorded(HistoryKey key, Function<List<Attachment>, Swap> transaction, String cause) {
    var swap = transaction.apply(List.of());
    if (swap instanceof Swap.Succeeded) {
      trimmer.missed(key, cause);
    }
    return swap;
  }

  private void putSeparately(HistoryKey key, byte[] replaced) {
    try {
      var _ = store.create(key.replacedKey(), replaced);
    } catch (Refusal refusal) {
      trimmer.missed(key, refusal.text());
    }
  }
}
