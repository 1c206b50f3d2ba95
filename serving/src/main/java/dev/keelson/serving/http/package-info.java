/**
 * HTTP requests and responses as handlers see them, whatever the version of HTTP.
 *
 * <p>Enter at {@link dev.keelson.serving.http.HttpHandler} and {@link dev.keelson.serving.http.HttpCall}. A call is
 * owned by its connection's event loop.
 *
 * <p>Must not know: etcd, Kubernetes, the store, how a server listens.
 */
@NullMarked
package dev.keelson.serving.http;

import org.jspecify.annotations.NullMarked;
