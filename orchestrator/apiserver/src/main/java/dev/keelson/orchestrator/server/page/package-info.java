/**
 * The handlers for non-resource paths: OpenAPI, health, version, and the routes under {@code /keelson/}.
 *
 * <p>Start at {@link dev.keelson.orchestrator.server.page.PathRouter}. Handlers run on the request's thread.
 *
 * <p>Must not know: requests for resources, permissions.
 */
@NullMarked
package dev.keelson.orchestrator.server.page;

import org.jspecify.annotations.NullMarked;
