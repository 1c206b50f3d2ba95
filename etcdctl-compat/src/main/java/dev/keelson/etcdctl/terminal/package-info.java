/**
 * The process environment of a command: standard streams, variables, clock and exit code.
 *
 * <p>Start at {@link dev.keelson.etcdctl.terminal.Terminal}; tests use their own. A command that fails throws a
 * {@link dev.keelson.etcdctl.terminal.Failure}, and only the main program prints it. Any thread may write output.
 *
 * <p>Must not know: what a command does.
 */
@NullMarked
package dev.keelson.etcdctl.terminal;

import org.jspecify.annotations.NullMarked;
