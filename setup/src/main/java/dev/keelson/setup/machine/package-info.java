/**
 * The machine that the commands of this module work on: its paths and its systemd. Start at
 * {@link dev.keelson.setup.machine.MachineLayout}. Everything runs on the command's thread.
 *
 * <p>Must not know: the commands, and the cluster.
 */
@NullMarked
package dev.keelson.setup.machine;

import org.jspecify.annotations.NullMarked;
