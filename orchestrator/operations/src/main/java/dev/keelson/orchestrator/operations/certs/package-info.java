/**
 * Rotates the cluster's CAs and service account key, lists a server's certificates, and warns before they expire.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.operations.certs.RotationRoutes}, which runs on the threads of requests.
 * The state of a rotation is in the key files and in the annotations of Nodes.
 *
 * <p>Must not know: how the member and the API server are started.
 */
@NullMarked
package dev.keelson.orchestrator.operations.certs;

import org.jspecify.annotations.NullMarked;
