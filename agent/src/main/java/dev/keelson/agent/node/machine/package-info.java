/**
 * Measures the capacity and free resources of a node's Linux machine.
 *
 * <p>Start at {@link dev.keelson.agent.node.machine.LinuxMachine} for what does not change, and at
 * {@link dev.keelson.agent.node.machine.ResourceMeter} for what does. Everything is read from files of the kernel,
 * whose locations are in {@link dev.keelson.agent.node.machine.MachinePaths}. There is no mutable state, and any thread
 * may call it.
 *
 * <p>Must not know: pods, cgroups, the API's client.
 */
@NullMarked
package dev.keelson.agent.node.machine;

import org.jspecify.annotations.NullMarked;
