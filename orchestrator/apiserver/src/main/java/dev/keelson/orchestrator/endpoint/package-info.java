/**
 * The HTTP endpoints of resources: one class per verb.
 *
 * <p>Start at {@link dev.keelson.orchestrator.endpoint.Endpoints}. Each request runs on its own virtual thread. Objects
 * are in the store and its cache, which the endpoints reach through {@code ResourceCatalog}.
 *
 * <p>Must not know: permissions, how connections work.
 */
@NullMarked
package dev.keelson.orchestrator.endpoint;

import org.jspecify.annotations.NullMarked;
