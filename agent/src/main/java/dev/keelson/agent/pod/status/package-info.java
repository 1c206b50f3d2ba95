/**
 * Computes the {@code status} of a pod from the state of its life cycle.
 *
 * <p>Start at {@link dev.keelson.agent.pod.status.PodStatuses}. The code keeps no state, and runs on the worker "pod
 * lifecycle".
 *
 * <p>Must not know: the API's client, and what happens to a pod next, which
 * {@link dev.keelson.agent.pod.PodStateMachine} decides.
 */
@NullMarked
package dev.keelson.agent.pod.status;

import org.jspecify.annotations.NullMarked;
