/**
 * The objects of one resource in the store, as trees. Each write applies to a known version.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.registry.ObjectRegistry}. The store owns the state.
 *
 * <p>Must not know: HTTP, what a kind means.
 */
@NullMarked
package dev.keelson.orchestrator.registry;

import org.jspecify.annotations.NullMarked;
