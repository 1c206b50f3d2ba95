package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.raft.Replica;
import dev.keelson.store.Store;
import java.time.Duration;

/** What all services of one member use. */
public record Backend(
    Store store, Replica replica, Reads reads, SlowTasks slowTasks, Proposals proposals, Headers headers,
    WorkMetrics work) {
  /** The same member, where reads and writes wait up to {@code grace} beyond their timeout while it has a leader. */
  public Backend withGrace(Duration grace) {
    return new Backend(store, replica, reads.withGrace(grace), slowTasks, proposals.withGrace(grace), headers, work);
  }
}
