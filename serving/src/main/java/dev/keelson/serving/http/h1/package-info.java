/**
 * Serves HTTP/1.1 connections, one request at a time, and their upgrades to WebSocket or to a plain stream.
 *
 * <p>Start at {@link dev.keelson.serving.http.h1.Http1Connection}. The connection's event loop owns everything here.
 *
 * <p>Must not know: what requests mean, other connections.
 */
@NullMarked
package dev.keelson.serving.http.h1;

import org.jspecify.annotations.NullMarked;
