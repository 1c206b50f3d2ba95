package dev.keelson.orchestrator.storage;

import java.util.Optional;

/** The result of reading one key, with the store's revision at the time of the read. */
public record GetResult(Optional<Stored> object, long revision) {}
