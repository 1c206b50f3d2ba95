package dev.keelson.orchestrator.storage;

import java.util.Optional;

/** The result of a compare-and-set. */
public sealed interface Swap {
  /** The write succeeded, at {@code revision}. */
  record Succeeded(long revision) implements Swap {}

  /** The comparison failed. {@code current} is the stored version, if the key exists. */
  record Conflict(Optional<Stored> current) implements Swap {}
}
