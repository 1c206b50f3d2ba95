/**
 * The part of a restore that concerns Kubernetes' objects: the leases of the lost servers, and the notice for nodes.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.restore.RestoredCluster}. A worker publishes the notice.
 *
 * <p>Must not know: backup files, and the machine's services.
 */
@NullMarked
package dev.keelson.orchestrator.operations.restore;

import org.jspecify.annotations.NullMarked;
