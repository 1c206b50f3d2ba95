/**
 * The checks of what workloads depend on: nodes, claims, quotas, autoscalers, certificates, extensions of the API, and
 * finalizers.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.operations.diagnosis.cluster.ClusterChecks}. No state.
 *
 * <p>Must not know: HTTP, the history, or where the objects come from.
 */
@NullMarked
package dev.keelson.orchestrator.operations.diagnosis.cluster;

import org.jspecify.annotations.NullMarked;
