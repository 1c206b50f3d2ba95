/**
 * A served resource: its definition, its versions, and access to its objects.
 *
 * <p>Start at {@link dev.keelson.orchestrator.endpoint.served.ServedVersion}. Request threads share the instances,
 * which are thread-safe. Objects are in the store and in its cache.
 *
 * <p>Must not know: HTTP, verbs.
 */
@NullMarked
package dev.keelson.orchestrator.endpoint.served;

import org.jspecify.annotations.NullMarked;
