/**
 * The cluster as the scheduler sees it: pods and nodes as small values.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.snapshot.ClusterState}, which is updated with every change and
 * creates {@link dev.keelson.orchestrator.scheduler.snapshot.Snapshot}s. The worker "scheduler" owns a
 * {@code ClusterState}, and each request for an explanation builds its own. The values in it are immutable, apart from
 * each node's cache of selector matches. Since a changed node is replaced by a new value, a snapshot is only an array
 * of references and costs microseconds.
 *
 * <p>Must not know: plugins, queues, clients, the clock.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.snapshot;

import org.jspecify.annotations.NullMarked;
