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

/** Reads leases from the store and proposes changes to them. */
record ReplicatedLeases(Store store, Replica replica, Duration timeout) {
  /** Reads all leases from local state. May block. */
  List<Lease> all() {
    try (View view = store.view()) {
      return view.leases();
    }
  }

  /** Proposes a command that applies only in {@code term}, because a former leader's expiry times are stale. */
  CompletableFuture<Reply> propose(long term, Command command) {
    return replica.proposeInTerm(term, command, timeout);
  }

  /** Completes when this member has confirmed its leadership and applied all acknowledged writes. */
  CompletableFuture<Void> confirmLeadership() {
    return replica.readBarrier(timeout);
  }
}
