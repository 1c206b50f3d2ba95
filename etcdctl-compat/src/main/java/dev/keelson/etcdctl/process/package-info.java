/**
 * Runs the commands of {@code lock} and {@code watch} as Go's {@code os/exec} does. Java's {@link ProcessBuilder}
 * cannot: it replaces bytes that are not UTF-8, closes inherited files, and reports a signal like an exit code.
 *
 * <p>Start at {@link dev.keelson.etcdctl.process.Program}. It runs on the caller's thread, and has no shared state.
 *
 * <p>Must not know: why a command is run.
 */
@NullMarked
package dev.keelson.etcdctl.process;

import org.jspecify.annotations.NullMarked;
