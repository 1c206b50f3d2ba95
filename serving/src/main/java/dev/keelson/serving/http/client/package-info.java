/**
 * A small blocking HTTP/1.1 client for probes, webhooks and proxied requests: one request per connection.
 *
 * <p>Open a socket with {@link dev.keelson.serving.http.client.Sockets} and pass it to {@link
 * dev.keelson.serving.http.client.ClientConnection}. Unlike Java's client, it lets the caller check the address before
 * connecting, set the {@code Host} header, and use the connection after a protocol upgrade. It has no threads and no
 * pool: the calling thread owns the connection and enforces its own deadline.
 *
 * <p>{@link dev.keelson.serving.http.client.UrlClient} does these steps for callers that only have a URL.
 *
 * <p>Must not know: etcd, Kubernetes, which addresses and certificates are acceptable.
 */
@NullMarked
package dev.keelson.serving.http.client;

import org.jspecify.annotations.NullMarked;
