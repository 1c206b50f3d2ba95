/**
 * The API server's own work between requests: it watches objects that it needs itself, and creates, updates or removes
 * the ones that it is responsible for.
 *
 * <p>{@link dev.keelson.orchestrator.server.background.Follower} watches a resource;
 * {@link dev.keelson.orchestrator.server.background.Housekeeping} repeats its tasks. Each has its own worker.
 *
 * <p>Must not know: requests of clients, connections.
 */
@NullMarked
package dev.keelson.orchestrator.server.background;

import org.jspecify.annotations.NullMarked;
