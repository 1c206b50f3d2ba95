/**
 * The OpenAPI documents: v3, one for each group and version, and v2, one for everything, in JSON and protobuf.
 *
 * <p>Start at {@link dev.keelson.orchestrator.openapi.OpenApi}. Documents are created from the tables of types and
 * resources on the first request, and kept encoded. Their descriptions come from a resource that the build creates;
 * without it, documents have none. A document is built on the thread of the first request for it.
 *
 * <p>Must not know: HTTP, storage, objects.
 */
@NullMarked
package dev.keelson.orchestrator.openapi;

import org.jspecify.annotations.NullMarked;
