/**
 * What all servers of a cluster must agree on: keys and some flags. The records are in the store, where the Kubernetes
 * API does not show them.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.shared.KeyCheck} and
 * {@link dev.keelson.orchestrator.operations.shared.SharedSettings}. They run on the starting thread. Workers follow
 * later changes of the records.
 *
 * <p>Must not know: how a server joins.
 */
@NullMarked
package dev.keelson.orchestrator.operations.shared;

import org.jspecify.annotations.NullMarked;
