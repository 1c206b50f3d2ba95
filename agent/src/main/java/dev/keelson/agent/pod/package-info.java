/**
 * The life cycle of a pod on its node: the decisions of a kubelet, without executing them.
 *
 * <p>Start at {@link dev.keelson.agent.pod.PodStateMachine}. From a pod's {@link dev.keelson.agent.pod.PodRun} and a
 * {@link dev.keelson.agent.pod.Signal}, it computes the next {@code PodRun} and {@link dev.keelson.agent.pod.Action}s
 * for a container runtime. The code consists of immutable values and pure functions, which the worker "pod lifecycle"
 * calls.
 *
 * <p>Must not know: clocks, threads, the API's client, which runtime there is, how the status is written.
 */
@NullMarked
package dev.keelson.agent.pod;

import org.jspecify.annotations.NullMarked;
