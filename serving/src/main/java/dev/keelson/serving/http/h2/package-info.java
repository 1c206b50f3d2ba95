/**
 * HTTP/2: a connection, its streams, keepalive, and protection against abuse.
 *
 * <p>Start at {@link dev.keelson.serving.http.h2.Session}. The connection's event loop owns everything except the
 * server-wide budgets, which are thread-safe; other threads get to it through
 * {@link dev.keelson.serving.http.h2.Stream#loop}.
 *
 * <p>Must not know: gRPC, who answers a stream.
 */
@NullMarked
package dev.keelson.serving.http.h2;

import org.jspecify.annotations.NullMarked;
