/**
 * TLS contexts of servers and clients.
 *
 * <p>Start at {@link dev.keelson.serving.http.tls.Tls}. All classes are thread-safe.
 *
 * <p>Must not know: where certificates come from, HTTP.
 */
@NullMarked
package dev.keelson.serving.http.tls;

import org.jspecify.annotations.NullMarked;
