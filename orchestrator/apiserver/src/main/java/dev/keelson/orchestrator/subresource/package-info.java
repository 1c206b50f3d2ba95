/**
 * The logic of the subresources scale, binding and eviction; each has one class.
 *
 * <p>The classes are stateless, and run on the request's thread; {@link dev.keelson.orchestrator.endpoint} serves them.
 *
 * <p>Must not know: HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.subresource;

import org.jspecify.annotations.NullMarked;
