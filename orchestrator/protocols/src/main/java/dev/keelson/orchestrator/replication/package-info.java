/**
 * The protocol of replicated volumes: what a node does next with its copy, and where the servers put copies.
 *
 * <p>Start at {@link dev.keelson.orchestrator.replication.ReplicaPlan}. All classes are pure functions or values. Their
 * shared state is the record {@link dev.keelson.orchestrator.volume.data.Replicas}.
 *
 * <p>Must not know: DRBD's programs, files, threads and the API client.
 */
@NullMarked
package dev.keelson.orchestrator.replication;

import org.jspecify.annotations.NullMarked;
