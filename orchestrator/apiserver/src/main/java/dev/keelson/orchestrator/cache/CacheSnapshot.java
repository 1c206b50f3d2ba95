package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.Entries;

/** All objects of a resource, with all changes up to {@code revision} and no later one. */
record CacheSnapshot(long revision, Entries entries) {}
