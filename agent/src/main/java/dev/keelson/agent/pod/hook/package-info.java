/**
 * Lifecycle hooks of containers: {@code postStart} and {@code preStop}.
 *
 * <p>Start at {@link dev.keelson.agent.pod.hook.Hooks}. It has no state: each call blocks the caller's thread until the
 * hook has finished.
 *
 * <p>Must not know: the container runtime, what happens to a container whose hook fails.
 */
@NullMarked
package dev.keelson.agent.pod.hook;

import org.jspecify.annotations.NullMarked;
