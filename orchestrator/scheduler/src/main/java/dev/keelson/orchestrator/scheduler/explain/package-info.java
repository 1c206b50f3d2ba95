/**
 * Explains why a pod has no node: each node's verdict by filter, and what would make the pod fit.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.explain.Explainer}. Only the scheduler's filters decide whether
 * a node is rejected; this package describes their decisions. It runs on the thread of the request, and keeps no state.
 *
 * <p>Must not know: queues, clients, the clock, or how permissions are checked.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.explain;

import org.jspecify.annotations.NullMarked;
