/**
 * What server, controllers, scheduler and agent read from pods: phase, containers, resource requests, QoS class,
 * references to other objects, disruption budgets, the features that they need of a node, the taints that they
 * tolerate.
 *
 * <p>Start at {@link dev.keelson.orchestrator.pod.PodAmounts}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: its callers, where objects come from.
 */
@NullMarked
package dev.keelson.orchestrator.pod;

import org.jspecify.annotations.NullMarked;
