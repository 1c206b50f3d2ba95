/**
 * Enforces request timeouts, and chooses which connections to close when there are too many or clients do not read.
 *
 * <p>Start at {@link dev.keelson.serving.http.connection.ConnectionTracker} and
 * {@link dev.keelson.serving.http.connection.SlowReaders}, which all event loops share; everything else is owned by the
 * connection's event loop.
 *
 * <p>Must not know: HTTP versions, requests.
 */
@NullMarked
package dev.keelson.serving.http.connection;

import org.jspecify.annotations.NullMarked;
