/**
 * The commands {@code user}, {@code role} and {@code auth}.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.auth.AuthCommands}, which lists them. The main thread owns everything.
 *
 * <p>Must not know: HTTP/2, the output formats.
 */
@NullMarked
package dev.keelson.etcdctl.v3.auth;

import org.jspecify.annotations.NullMarked;
