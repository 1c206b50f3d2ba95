/**
 * The objects of one resource in the store, as trees. Each write applies to a known version.
 *
 * <p>Start at {@link dev.keelson.orchestrator.registry.ObjectRegistry}. It runs on the caller's thread; all state is in
 * the store.
 *
 * <p>Must not know: HTTP, what a kind means.
 */
@NullMarked
package dev.keelson.orchestrator.registry;

import org.jspecify.annotations.NullMarked;
