/**
 * Informers: cached copies of the objects of a resource, listed once and then watched.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.informer.Informers}. Each informer's worker updates its cache and
 * calls the listeners. Any thread may read the cached objects, which are frozen trees.
 *
 * <p>Must not know: what is done about a change.
 */
@NullMarked
package dev.keelson.orchestrator.client.informer;

import org.jspecify.annotations.NullMarked;
