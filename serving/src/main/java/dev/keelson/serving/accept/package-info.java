/**
 * Accepts connections for small servers.
 *
 * <p>Enter at {@link dev.keelson.serving.accept.Acceptor}. Its only state is the number of clients being served.
 *
 * <p>Must not know: the protocol.
 */
@NullMarked
package dev.keelson.serving.accept;

import org.jspecify.annotations.NullMarked;
