package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.Entries;

/**
 * A snapshot of all objects of a resource as of one revision.
 *
 * @param revision the snapshot has all changes up to this revision, and no later one
 */
record CacheSnapshot(long revision, Entries entries) {}
