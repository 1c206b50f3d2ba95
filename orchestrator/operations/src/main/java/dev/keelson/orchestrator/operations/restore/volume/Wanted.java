package dev.keelson.orchestrator.operations.restore.volume;

import java.time.Instant;

/** The backup of a claim that a user asks for. */
public sealed interface Wanted {
  /** The user has named none. */
  record Newest() implements Wanted {}

  /** The newest up to a time, by the clocks of the servers that saved them. */
  record Until(Instant time) implements Wanted {}

  /** The snapshot whose id begins like this. */
  record Snapshot(String id) implements Wanted {}
}
