/**
 * Connections over unix sockets, which {@code java.net.Socket} does not support.
 *
 * <p>Start at {@link dev.keelson.etcdctl.unix.UnixSocket}. It runs on the caller's thread, except that the JDK's timer
 * closes a socket after a timeout.
 *
 * <p>Must not know: endpoints, TLS, what is sent over the connection.
 */
@NullMarked
package dev.keelson.etcdctl.unix;

import org.jspecify.annotations.NullMarked;
