/**
 * Runs our own containerd: writes its configuration, starts it, and restarts it when it exits.
 *
 * <p>Start at {@link dev.keelson.agent.runtime.containerd.Containerd}. Containers survive a restart of containerd,
 * because each has a shim. The worker "containerd" supervises the process, and the worker "old shims" kills leftover
 * shims.
 *
 * <p>Must not know: pods, and what is sent over containerd's socket.
 */
@NullMarked
package dev.keelson.agent.runtime.containerd;

import org.jspecify.annotations.NullMarked;
