/**
 * The node's HTTP server, like kubelet's on port 10250: logs of containers, connections into them, metrics.
 *
 * <p>Start at {@link dev.keelson.agent.server.NodeServer}. Clients authenticate with a certificate or a token, and the
 * API server decides what they may do. Each request has its own virtual thread.
 * {@link dev.keelson.agent.server.NodePods} lists the pods, and {@link dev.keelson.agent.server.Streams} opens
 * connections into containers.
 *
 * <p>Must not know: the container runtime, how pods are run.
 */
@NullMarked
package dev.keelson.agent.server;

import org.jspecify.annotations.NullMarked;
