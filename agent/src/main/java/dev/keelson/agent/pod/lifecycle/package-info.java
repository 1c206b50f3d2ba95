/**
 * Manages pods on behalf of a runtime, simulated or real, for one node or for thousands.
 *
 * <p>Start at {@link dev.keelson.agent.pod.lifecycle.PodLifecycle}. One worker, that of
 * {@link dev.keelson.agent.pod.lifecycle.Loop}, owns the state of every pod and all timers. It passes new statuses to
 * {@link dev.keelson.agent.pod.lifecycle.StatusWriter}, where a few workers write them to the API.
 *
 * <p>Must not know: the rules of a pod's life cycle, which are in {@link dev.keelson.agent.pod}; how a container is
 * run.
 */
@NullMarked
package dev.keelson.agent.pod.lifecycle;

import org.jspecify.annotations.NullMarked;
