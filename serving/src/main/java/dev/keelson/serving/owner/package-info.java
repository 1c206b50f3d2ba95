/**
 * Finds out who is at the other end of a TCP connection within one machine. Linux.
 *
 * <p>Enter at {@link dev.keelson.serving.owner.SocketOwners}, which reads {@code /proc}.
 *
 * <p>Must not know: the protocol of the connection.
 */
@NullMarked
package dev.keelson.serving.owner;

import org.jspecify.annotations.NullMarked;
