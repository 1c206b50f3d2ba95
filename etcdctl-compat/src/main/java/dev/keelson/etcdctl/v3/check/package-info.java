/**
 * The {@code check} commands, which test whether a cluster can sustain a rate of writes, and how much memory it needs
 * for many keys.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.check.CheckCommands}. The main thread starts many virtual threads that
 * write, and collects their results.
 *
 * <p>Must not know: HTTP/2, the output formats.
 */
@NullMarked
package dev.keelson.etcdctl.v3.check;

import org.jspecify.annotations.NullMarked;
