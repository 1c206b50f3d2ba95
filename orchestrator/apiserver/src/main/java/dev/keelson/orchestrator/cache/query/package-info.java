/**
 * The queries and results of the watch cache.
 *
 * <p>Start at {@link dev.keelson.orchestrator.cache.query.ListQuery} and
 * {@link dev.keelson.orchestrator.cache.query.WatchQuery}. All are immutable values.
 *
 * <p>Must not know: how objects get into the cache.
 */
@NullMarked
package dev.keelson.orchestrator.cache.query;

import org.jspecify.annotations.NullMarked;
