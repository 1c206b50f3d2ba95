/**
 * ReplicaSets and ReplicationControllers: runs the specified number of pods. Both kinds only differ in the format of
 * their selector.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.replica.ReplicaController}.
 * {@link dev.keelson.orchestrator.controller.replica.ReplicaPlan} computes the actions and
 * {@link dev.keelson.orchestrator.controller.replica.ReplicaStatus} the status. Everything runs on the controller's
 * workers. The only state is which writes are not in the cache yet.
 *
 * <p>Must not know: deployments.
 */
@NullMarked
package dev.keelson.orchestrator.controller.replica;

import org.jspecify.annotations.NullMarked;
