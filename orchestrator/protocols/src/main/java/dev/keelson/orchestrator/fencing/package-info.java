/**
 * The protocol by which a pod runs only while its node holds a lease from the store's majority.
 *
 * <p>A node renews its Lease, then claims each fenced pod by a write to the pod, and stops the pod when the lease
 * expires. The controller reads the pods, then revokes the expired Lease, and deletes the versions that it has read. If
 * the node returns in between, either its claim or the deletion fails.
 *
 * <p>Start at {@link dev.keelson.orchestrator.fencing.LeaseHolder}, which has the only state and is thread-safe.
 *
 * <p>Must not know: clocks, how requests are sent, how pods are stopped.
 */
@NullMarked
package dev.keelson.orchestrator.fencing;

import org.jspecify.annotations.NullMarked;
