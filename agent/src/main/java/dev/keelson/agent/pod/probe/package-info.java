/**
 * Startup, liveness and readiness probes of containers.
 *
 * <p>Enter at {@link dev.keelson.agent.pod.probe.Prober}: one for the node. It owns the state of all probes, a worker
 * that keeps the time, and a virtual thread for each running probe. It reports the results as {@link
 * dev.keelson.agent.pod.Signal}s.
 *
 * <p>Must not know: the container runtime, what happens to a container whose probe fails.
 */
@NullMarked
package dev.keelson.agent.pod.probe;

import org.jspecify.annotations.NullMarked;
