/**
 * {@code ETCDCTL_API=2 etcdctl}: keys, directories and members over HTTP/1.1.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v2.V2Program}, which finds the command in
 * {@link dev.keelson.etcdctl.v2.command.CommandTable} and converts its failure to a message and an exit code.
 * Everything runs on the main thread.
 *
 * <p>Must not know: anything of v3. They share the terminal, the clock and Go's formats.
 */
@NullMarked
package dev.keelson.etcdctl.v2;

import org.jspecify.annotations.NullMarked;
