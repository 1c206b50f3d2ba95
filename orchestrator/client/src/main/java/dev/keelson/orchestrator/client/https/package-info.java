/**
 * Sends requests to an API server over HTTPS, with the JDK's own client (HTTP/2, TLS with a client certificate or a
 * token).
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.https.ServerRing} for several servers, or at {@link
 * dev.keelson.orchestrator.client.https.HttpsTransport} for a single one. The JDK's client owns the connections.
 *
 * <p>Must not know: the content of requests.
 */
@NullMarked
package dev.keelson.orchestrator.client.https;

import org.jspecify.annotations.NullMarked;
