/**
 * The scheduler's view of a node (labels, resources, taints), and the pod constraints that are matched against it.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts}. Immutable values.
 *
 * <p>Must not know: pods on the node, plugins, clients.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.snapshot.node;

import org.jspecify.annotations.NullMarked;
