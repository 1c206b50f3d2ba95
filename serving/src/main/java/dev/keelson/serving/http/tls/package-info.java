/**
 * TLS contexts of servers and clients.
 *
 * <p>Enter at {@link dev.keelson.serving.http.tls.Tls}. No state.
 *
 * <p>Must not know: where certificates come from, HTTP.
 */
@NullMarked
package dev.keelson.serving.http.tls;

import org.jspecify.annotations.NullMarked;
