/**
 * Monitors nodes: heartbeats, taints, evictions, and address ranges for pods.
 *
 * <p>Start at the controllers; each runs on the workers of its own control loop.
 * {@link dev.keelson.orchestrator.controller.node.NodeLifecycleController} remembers the heartbeats of each node by its
 * own clock, because the clocks of nodes are not trusted. A new leader gives each node the full grace period again.
 *
 * <p>Must not know: how nodes work.
 */
@NullMarked
package dev.keelson.orchestrator.controller.node;

import org.jspecify.annotations.NullMarked;
