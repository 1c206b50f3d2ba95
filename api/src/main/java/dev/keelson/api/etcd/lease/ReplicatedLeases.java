package dev.keelson.api.etcd.lease;

import dev.keelson.raft.Replica;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Lease;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The leases in the store, and the way to change them. */
record ReplicatedLeases(Store store, Replica replica, Duration timeout) {
  /** As they are now; may block. */
  List<Lease> all() {
    try (View view = store.view()) {
      return view.leases();
    }
  }

  /** The clock of a former leader does not count, so the command is bound to the term. */
  CompletableFuture<Reply> propose(long term, Command command) {
    return replica.proposeInTerm(term, command, timeout);
  }

  /** Completes when this member is sure to lead and has applied what was acknowledged anywhere. */
  CompletableFuture<Void> confirm() {
    return replica.readBarrier(timeout);
  }
}
