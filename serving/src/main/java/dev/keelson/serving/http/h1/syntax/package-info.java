/**
 * The syntax of HTTP/1.1 (RFC 9112): parses requests from bytes and writes responses.
 *
 * <p>Start at {@link dev.keelson.serving.http.h1.syntax.InputBuffer}, which receives bytes, and at
 * {@link dev.keelson.serving.http.h1.syntax.ResponseHeadEncoder}. A connection's event loop owns its inbox and the
 * incomplete request; complete heads are immutable.
 *
 * <p>Must not know: sockets, threads, what requests mean.
 */
@NullMarked
package dev.keelson.serving.http.h1.syntax;

import org.jspecify.annotations.NullMarked;
