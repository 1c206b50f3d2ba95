/**
 * Decides which pods a node evicts when resources run short, or when a pod exceeds its storage limits.
 *
 * <p>Start at {@link dev.keelson.agent.eviction.Evictor}. Decisions are functions of values; the evictor's
 * worker owns the state that is kept between two checks.
 *
 * <p>Must not know: the API's client, how containers are stopped.
 */
@NullMarked
package dev.keelson.agent.eviction;

import org.jspecify.annotations.NullMarked;
