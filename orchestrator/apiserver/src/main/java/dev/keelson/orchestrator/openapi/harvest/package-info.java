/**
 * Run by the build, never by the server: extracts the descriptions of types and fields from a library, for
 * {@link dev.keelson.orchestrator.openapi}. The text belongs to Kubernetes and changes with the library, so it is not
 * kept in the repository. The library is large, so it is not shipped.
 *
 * <p>Start at {@code Harvest}, which runs on the main thread. Must not know: anything but the schema.
 */
@NullMarked
package dev.keelson.orchestrator.openapi.harvest;

import org.jspecify.annotations.NullMarked;
