package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.orchestrator.operations.shared.StoredRecord;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.util.Optional;
import java.util.function.Function;

/** Stores the cluster's latest plan outside the Kubernetes API, so that no RBAC rule grants access. Thread-safe. */
final class StoredUpgrade {
  private final StoredRecord<Entry> record;
  private final long cluster;

  record Entry(long cluster, Upgrade plan) {}

  StoredUpgrade(ObjectStore store, long cluster) {
    this.record = new StoredRecord<>(store, "upgrade", Entry.class);
    this.cluster = cluster;
  }

  /** Reads the plan linearizably. */
  Optional<Upgrade> read() {
    return record.read().map(this::plan);
  }

  /** Treats the plan as cancelled in a restored cluster, which has a new ID and must not continue the upgrade. */
  private Upgrade plan(Entry entry) {
    return entry.cluster() == cluster ? entry.plan() : entry.plan().cancel();
  }

  /** See {@link StoredRecord#updateIf}. */
  Optional<Upgrade> updateIf(Function<Optional<Upgrade>, Optional<Upgrade>> change) {
    return record.updateIf(stored -> change.apply(stored.map(this::plan)).map(next -> new Entry(cluster, next)))
        .map(Entry::plan);
  }

  /** Returns false if the plan has changed meanwhile, for example by a cancellation or another leader. */
  boolean replace(Upgrade expected, Upgrade next) {
    return updateIf(stored -> stored.filter(expected::equals).map(_ -> next)).isPresent();
  }

  AutoCloseable follow(StoredRecord.Reaction reaction) {
    return record.follow("continue the upgrade", reaction);
  }
}
