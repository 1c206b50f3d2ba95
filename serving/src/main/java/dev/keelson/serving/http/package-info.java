/**
 * HTTP requests and responses as handlers see them, whatever the version of HTTP.
 *
 * <p>Start at {@link dev.keelson.serving.http.HttpHandler} and {@link dev.keelson.serving.http.HttpCall}. Handlers run
 * on the connection's event loop, and any thread may respond.
 *
 * <p>Must not know: etcd, Kubernetes, the store, how a server listens.
 */
@NullMarked
package dev.keelson.serving.http;

import org.jspecify.annotations.NullMarked;
