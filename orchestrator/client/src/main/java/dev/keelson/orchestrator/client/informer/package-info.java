/**
 * Informers: cached copies of the objects of a resource, listed once and then watched.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.client.informer.Informers}. An informer owns its index. The objects are
 * frozen trees.
 *
 * <p>Must not know: what is done about a change.
 */
@NullMarked
package dev.keelson.orchestrator.client.informer;

import org.jspecify.annotations.NullMarked;
