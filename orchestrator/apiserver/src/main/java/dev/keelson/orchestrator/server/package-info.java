/**
 * The API server: receives requests and passes them to their handlers.
 *
 * <p>Start at {@link dev.keelson.orchestrator.server.ApiServer}; {@link dev.keelson.orchestrator.server.Wiring}
 * connects the parts. Each request has its own virtual thread.
 *
 * <p>Must not know: what a kind means, how objects are encoded or stored.
 */
@NullMarked
package dev.keelson.orchestrator.server;

import org.jspecify.annotations.NullMarked;
