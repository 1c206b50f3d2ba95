/**
 * The table of served resources: a row for each resource of each version.
 *
 * <p>Start at {@link dev.keelson.orchestrator.resource.Registry}. A registry is immutable, so all threads share it.
 *
 * <p>Must not know: HTTP, storage, what a kind means.
 */
@NullMarked
package dev.keelson.orchestrator.resource;

import org.jspecify.annotations.NullMarked;
