/**
 * Accepts connections for small servers.
 *
 * <p>Enter at {@link dev.keelson.api.accept.Acceptor}. Its only state is the number of clients being served.
 *
 * <p>Must not know: the protocol.
 */
@NullMarked
package dev.keelson.api.accept;

import org.jspecify.annotations.NullMarked;
