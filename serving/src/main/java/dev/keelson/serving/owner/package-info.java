/**
 * Identifies the client process of a TCP connection within one Linux machine.
 *
 * <p>Start at {@link dev.keelson.serving.owner.SocketOwners}, which reads {@code /proc} on the caller's thread.
 *
 * <p>Must not know: the protocol of the connection.
 */
@NullMarked
package dev.keelson.serving.owner;

import org.jspecify.annotations.NullMarked;
