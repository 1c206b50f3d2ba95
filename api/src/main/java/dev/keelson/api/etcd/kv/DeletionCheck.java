package dev.keelson.api.etcd.kv;

import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.quota.SpaceGuard;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Operation;
import dev.keelson.store.model.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Refuses range deletions if the disk lacks space for their history. Single keys always pass, using a reserve. */
public final class DeletionCheck {
  private static final CompletableFuture<Void> FITS = CompletableFuture.completedFuture(null);

  private final Backend backend;
  private final SpaceGuard space;

  public DeletionCheck(Backend backend, SpaceGuard space) {
    this.backend = backend;
    this.space = space;
  }

  /** Fails if the deletion does not fit on the disk. */
  public CompletableFuture<Void> verify(Command.DeleteRange delete) {
    return delete.range().isSingle() ? FITS : verify(List.of(delete.range()));
  }

  /** Checks the deletions of both branches together. */
  CompletableFuture<Void> verify(Command.Txn txn) {
    var ranges = new ArrayList<KeyRange>(0);
    addDeleted(txn, ranges);
    return ranges.isEmpty() ? FITS : verify(ranges);
  }

  private CompletableFuture<Void> verify(List<KeyRange> ranges) {
    return space.allowsDeletionOfAll() ? FITS : backend.reads()
        .serializable(() -> ranges.stream().mapToLong(backend.store()::sizeBytes).sum())
        .thenAccept(bytes -> {
          if (!space.allowsDeletion(bytes)) {
            throw SpaceGuard.deletionRefusal();
          }
        });
  }

  private static void addDeleted(Command.Txn txn, List<KeyRange> ranges) {
    txn.success().forEach(operation -> addDeleted(operation, ranges));
    txn.failure().forEach(operation -> addDeleted(operation, ranges));
  }

  private static void addDeleted(Operation operation, List<KeyRange> ranges) {
    switch (operation) {
      case Operation.Delete(var delete) when !delete.range().isSingle() -> ranges.add(delete.range());
      case Operation.Nested(var txn) -> addDeleted(txn, ranges);
      case Operation.Delete _, Operation.Put _, Operation.Range _ -> { }
    }
  }
}
