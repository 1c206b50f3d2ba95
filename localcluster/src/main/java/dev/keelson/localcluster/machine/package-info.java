/**
 * {@link dev.keelson.localcluster.machine.HostInspector} inspects the machine, and
 * {@link dev.keelson.localcluster.machine.Executor} executes the steps of a plan on it. The command's thread owns all
 * state.
 *
 * <p>Must not know: why a step is needed, or the command line.
 */
@NullMarked
package dev.keelson.localcluster.machine;

import org.jspecify.annotations.NullMarked;
