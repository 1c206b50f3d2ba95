/**
 * Cached objects: encoded as clients receive them, sorted by key.
 *
 * <p>Start at {@link dev.keelson.orchestrator.cache.entry.EntryDecoder}. Entries and their collections are immutable,
 * so an {@link dev.keelson.orchestrator.cache.entry.Entries} does not change while it is read.
 *
 * <p>Must not know: a kind by name, where objects come from, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.cache.entry;

import org.jspecify.annotations.NullMarked;
