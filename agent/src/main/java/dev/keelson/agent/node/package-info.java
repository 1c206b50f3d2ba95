/**
 * Registers nodes, and reports their status and heartbeats.
 *
 * <p>Start at {@link dev.keelson.agent.node.Heartbeats}, which serves any number of nodes on its "heartbeats"
 * workers. {@link dev.keelson.agent.node.NodeKeeper} writes to the API what {@link dev.keelson.agent.node.NodeReport}
 * computes. {@link dev.keelson.agent.node.NodeHealth} provides the health of a node. The API has the state; this
 * package only remembers what it wrote last.
 *
 * <p>Must not know: pods.
 */
@NullMarked
package dev.keelson.agent.node;

import org.jspecify.annotations.NullMarked;
