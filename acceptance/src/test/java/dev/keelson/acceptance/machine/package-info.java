/**
 * Simulated machines for members: each has its own network and disk, which can fail.
 *
 * <p>Start at {@code Machines}. A machine is a network namespace on a bridge, and a file system on a loop device. Both
 * exist as long as a process that this one has started, so nothing is left when the test ends. Needs root.
 *
 * <p>Must not know: what runs on a machine.
 */
@NullMarked
package dev.keelson.acceptance.machine;

import org.jspecify.annotations.NullMarked;
