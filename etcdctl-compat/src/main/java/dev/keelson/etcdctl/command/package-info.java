/**
 * Parses command lines like Go's cobra and pflag: finds the command, its flags and arguments, with the same error
 * messages.
 *
 * <p>Start at {@link dev.keelson.etcdctl.command.CommandLineReader}. A command is a value; nothing here runs one. The
 * main thread owns everything.
 *
 * <p>Must not know: what commands do, the network.
 */
@NullMarked
package dev.keelson.etcdctl.command;

import org.jspecify.annotations.NullMarked;
