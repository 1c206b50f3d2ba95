/**
 * How subresources read and change their objects: scales, bindings, evictions, finalizers.
 *
 * <p>Functions over views, without state; {@link dev.keelson.orchestrator.endpoint} serves them.
 *
 * <p>Must not know: HTTP, storage.
 */
@NullMarked
package dev.keelson.orchestrator.subresource;

import org.jspecify.annotations.NullMarked;
