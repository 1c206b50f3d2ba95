/**
 * Computes the CRI configuration of a pod's sandbox and containers.
 *
 * <p>Start at {@link dev.keelson.agent.runtime.config.SandboxConfig} and
 * {@link dev.keelson.agent.runtime.config.ContainerRequest}. The code keeps no state, and runs on the threads of the
 * pod's tasks.
 *
 * <p>Must not know: the runtime itself, the node's files, what happens to the pod.
 */
@NullMarked
package dev.keelson.agent.runtime.config;

import org.jspecify.annotations.NullMarked;
