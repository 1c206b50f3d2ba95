/**
 * An HTTP server on Netty: HTTP/1.1, HTTP/2 with prior knowledge, and gRPC on one port, with or without TLS.
 *
 * <p>Start at {@link dev.keelson.serving.http.server.HttpServer}. Each connection is owned by one event loop; handlers
 * run on it and must not block.
 *
 * <p>Must not know: etcd, Kubernetes, the store. Both etcd's API and the Kubernetes API use it.
 */
@NullMarked
package dev.keelson.serving.http.server;

import org.jspecify.annotations.NullMarked;
