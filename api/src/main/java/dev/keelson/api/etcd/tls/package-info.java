/**
 * TLS of etcd's ports, with files from the operator or a self-signed certificate.
 *
 * <p>Start at {@link dev.keelson.api.etcd.tls.PortTls}. Files are the only state: each handshake checks whether they
 * have been replaced, so certificates can be renewed without a restart. Handshakes run on the threads of their
 * connections.
 *
 * <p>Must not know: HTTP, what is sent over a connection. BouncyCastle is only loaded when TLS is used.
 */
@NullMarked
package dev.keelson.api.etcd.tls;

import org.jspecify.annotations.NullMarked;
