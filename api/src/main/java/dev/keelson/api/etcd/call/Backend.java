package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.raft.Replica;
import dev.keelson.store.Store;
import java.time.Duration;

/** The dependencies shared by all services of a member. */
public record Backend(
    Store store, Replica replica, Reads reads, SlowTasks slowTasks, Proposals proposals, Headers headers,
    WorkMetrics work) {
  /** Returns a copy whose reads and writes wait up to {@code grace} beyond their timeout while there is a leader. */
  public Backend withGrace(Duration grace) {
    return new Backend(store, replica, reads.withGrace(grace), slowTasks, proposals.withGrace(grace), headers, work);
  }
}
