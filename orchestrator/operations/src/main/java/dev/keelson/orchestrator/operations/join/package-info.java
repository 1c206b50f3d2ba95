/**
 * Adds servers to a cluster: the joining server's side, the routes of the server that admits it, and the server token.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.join.ServerJoin}, which runs on the starting thread, and at
 * {@link dev.keelson.orchestrator.operations.join.JoinRoutes}, which runs on the threads of requests.
 * {@link dev.keelson.orchestrator.operations.join.ServerRepair} lets a server with damaged data join again.
 *
 * <p>Must not know: how the member and the API server are started.
 */
@NullMarked
package dev.keelson.orchestrator.operations.join;

import org.jspecify.annotations.NullMarked;
