/**
 * The watch cache: all objects of a resource, encoded as clients receive them, and kept up to date by one watch of the
 * store.
 *
 * <p>Start at {@link dev.keelson.orchestrator.cache.WatchCache}; {@link dev.keelson.orchestrator.cache.Feed} keeps it
 * up to date. Only the worker of {@code Feed} makes changes; readers use immutable
 * {@link dev.keelson.orchestrator.cache.CacheSnapshot}s, and watchers read the
 * {@link dev.keelson.orchestrator.cache.EventRing} at their own pace. The feed and the request threads meet in
 * {@code LatestSnapshot}, {@code EventRing} and {@code WatcherPosition}.
 *
 * <p>Must not know: a kind by name, HTTP, which store it is.
 */
@NullMarked
package dev.keelson.orchestrator.cache;

import org.jspecify.annotations.NullMarked;
