/**
 * Startup, liveness and readiness probes of containers.
 *
 * <p>Start at {@link dev.keelson.agent.pod.probe.Prober}, of which a node has one. The worker "probes" owns the state
 * and timers of all probes, and each running probe has a virtual thread. Results are reported as
 * {@link dev.keelson.agent.pod.Signal}s.
 *
 * <p>Must not know: the container runtime, what happens to a container whose probe fails.
 */
@NullMarked
package dev.keelson.agent.pod.probe;

import org.jspecify.annotations.NullMarked;
