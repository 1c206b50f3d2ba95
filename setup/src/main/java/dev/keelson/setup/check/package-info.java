/**
 * The checks of a machine that {@code keelson check}, {@code init} and {@code join} run.
 * {@link dev.keelson.setup.check.MachineChecks} lists them. They only read, through files and a
 * {@link dev.keelson.setup.check.Probe}. They run on the command's thread, except for connection attempts, which run in
 * parallel.
 *
 * <p>Must not know: how a machine is set up, and the cluster's API.
 */
@NullMarked
package dev.keelson.setup.check;

import org.jspecify.annotations.NullMarked;
