/**
 * What all connections have in common: deadlines, and which one is closed when there are too many or when clients do
 * not read.
 *
 * <p>Enter at {@link dev.keelson.serving.http.connection.ConnectionTracker} and {@link
 * dev.keelson.serving.http.connection.SlowReaders}, which all event loops share; everything else is owned by the
 * connection.
 *
 * <p>Must not know: HTTP versions, requests.
 */
@NullMarked
package dev.keelson.serving.http.connection;

import org.jspecify.annotations.NullMarked;
