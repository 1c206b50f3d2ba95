/**
 * Runs pods in a container runtime: executes the actions of {@link dev.keelson.agent.pod.PodStateMachine}.
 *
 * <p>Start at {@link dev.keelson.agent.runtime.PodNode}. {@link dev.keelson.agent.runtime.CriRuntime} and its
 * {@link dev.keelson.agent.runtime.RuntimePod}s are owned by the worker "pod lifecycle" (the loop); everything that
 * blocks runs on virtual threads, which post their results to the loop. Only the container runtime knows what is
 * running, so a restarted agent reads it from there.
 *
 * <p>Must not know: the rules of a pod's life cycle, which are in {@link dev.keelson.agent.pod}.
 */
@NullMarked
package dev.keelson.agent.runtime;

import org.jspecify.annotations.NullMarked;
