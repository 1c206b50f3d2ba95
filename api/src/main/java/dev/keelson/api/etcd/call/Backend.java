package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.raft.Replica;
import dev.keelson.store.Store;

/** What all services of one member use. */
public record Backend(
    Store store, Replica replica, Reads reads, SlowTasks slowTasks, Proposals proposals, Headers headers,
    WorkMetrics work) {}
