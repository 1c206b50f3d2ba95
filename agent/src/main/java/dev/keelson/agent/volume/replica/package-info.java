/**
 * Keeps this node's copies of replicated volumes, with DRBD. No data passes through these classes.
 *
 * <p>Start at {@link dev.keelson.agent.volume.replica.ReplicatedVolumes}. Each volume has a worker "replica", which
 * observes, asks {@link dev.keelson.orchestrator.replication.ReplicaPlan}, and acts. The state is in the volume's
 * record, its directory and the kernel, so the agent can restart at any time.
 *
 * <p>Must not know: backups, moves and the container runtime.
 */
@NullMarked
package dev.keelson.agent.volume.replica;

import org.jspecify.annotations.NullMarked;
