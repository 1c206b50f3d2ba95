/**
 * The network part of probes and hooks: an HTTP request, a TCP connection, a health check over gRPC.
 *
 * <p>Start at {@link dev.keelson.agent.pod.probe.wire.HttpGet}, {@link dev.keelson.agent.pod.probe.wire.Dial} or
 * {@link dev.keelson.agent.pod.probe.wire.GrpcHealthCheck}. Each call uses a new connection and keeps nothing. Error
 * messages are kubelet's, because people search for them. The caller's thread owns all state.
 *
 * <p>Must not know: when and why something is probed.
 */
@NullMarked
package dev.keelson.agent.pod.probe.wire;

import org.jspecify.annotations.NullMarked;
