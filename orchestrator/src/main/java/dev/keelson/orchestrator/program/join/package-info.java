/**
 * Adds servers to a cluster: the joining server's side, the routes of the server that admits it, and the server token.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.program.join.ServerJoin}, which runs on the starting thread, and at
 * {@link dev.keelson.orchestrator.program.join.JoinRoutes}, which runs on the threads of requests.
 *
 * <p>Must not know: how the member and the API server are started.
 */
@NullMarked
package dev.keelson.orchestrator.program.join;

import org.jspecify.annotations.NullMarked;
