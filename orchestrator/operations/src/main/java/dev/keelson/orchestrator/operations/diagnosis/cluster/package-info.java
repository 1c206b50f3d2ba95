/**
 * The checks of what workloads depend on: nodes, claims, quotas, autoscalers, certificates, extensions of the API, and
 * finalizers.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.diagnosis.cluster.ClusterChecks}. The checks are stateless,
 * and run on the diagnosis threads.
 *
 * <p>Must not know: HTTP, the history, or where the objects come from.
 */
@NullMarked
package dev.keelson.orchestrator.operations.diagnosis.cluster;

import org.jspecify.annotations.NullMarked;
