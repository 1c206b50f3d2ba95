/**
 * Accepts connections for small servers.
 *
 * <p>Start at {@link dev.keelson.serving.accept.Acceptor}. A worker accepts, and each connection has a virtual thread.
 *
 * <p>Must not know: the protocol.
 */
@NullMarked
package dev.keelson.serving.accept;

import org.jspecify.annotations.NullMarked;
