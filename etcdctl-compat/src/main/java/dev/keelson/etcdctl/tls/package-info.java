/**
 * TLS with the files that flags name, for both command lines, with Go's error messages.
 *
 * <p>Start at {@link dev.keelson.etcdctl.tls.TlsFiles}. It runs on the caller's thread, except for a preload.
 *
 * <p>Must not know: flags, endpoints, what is sent over the connection.
 */
@NullMarked
package dev.keelson.etcdctl.tls;

import org.jspecify.annotations.NullMarked;
