/**
 * Serves the volumes' repositories in S3 to nodes, which then need no credentials that could delete them.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.backup.gateway.ResticGateway}. Each request has a thread of
 * its own.
 *
 * <p>Must not know: the repositories' passwords, and which snapshots are kept.
 */
@NullMarked
package dev.keelson.orchestrator.operations.backup.gateway;

import org.jspecify.annotations.NullMarked;
