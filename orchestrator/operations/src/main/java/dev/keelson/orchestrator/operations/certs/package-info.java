/**
 * Rotates the cluster's CAs and service account key, lists a server's certificates, and warns before they expire.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.certs.RotationRoutes}, which runs on request threads. Expiry
 * warnings have their own worker. The state of a rotation is in the key files and in the annotations of Nodes.
 *
 * <p>Must not know: how the member and the API server are started.
 */
@NullMarked
package dev.keelson.orchestrator.operations.certs;

import org.jspecify.annotations.NullMarked;
