/**
 * Creates, starts, stops and removes the sandboxes and containers of pods with sequences of CRI calls.
 *
 * <p>Start at {@link dev.keelson.agent.runtime.container.SandboxOperations} and
 * {@link dev.keelson.agent.runtime.container.ContainerOperations}. Both block and keep no state; the virtual threads of
 * {@code PodThreads} call them.
 *
 * <p>Must not know: when something is to be started or stopped, and the loop that decides it.
 */
@NullMarked
package dev.keelson.agent.runtime.container;

import org.jspecify.annotations.NullMarked;
