/**
 * Plugins for the position of pods relative to other pods: near, away, or evenly spread over the values of a node
 * label.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.plugin.topology.InterPodAffinity} and
 * {@link dev.keelson.orchestrator.scheduler.plugin.topology.PodTopologySpread}. The thread of a scheduling attempt
 * counts pods once for the whole snapshot, and then only looks up each node.
 *
 * <p>Must not know: the resources of nodes.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.plugin.topology;

import org.jspecify.annotations.NullMarked;
