/**
 * The commands of {@code ETCDCTL_API=2 etcdctl}, a class per group.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v2.command.CommandTable}. A command gets a {@link
 * dev.keelson.etcdctl.v2.command.Session}. It prints its result, or throws a {@link
 * dev.keelson.etcdctl.terminal.Failure} with the message and the exit code. The main thread owns everything.
 *
 * <p>Must not know: sockets, headers.
 */
@NullMarked
package dev.keelson.etcdctl.v2.command;

import org.jspecify.annotations.NullMarked;
