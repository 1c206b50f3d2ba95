package dev.keelson.orchestrator.operations.restore.volume;

import java.time.Instant;

/** The backup of a claim that a user asks for. */
public sealed interface BackupSelector {
  record Newest() implements BackupSelector {}

  /** The newest backup up to a time, by the clock of the server that saved it. */
  record Until(Instant time) implements BackupSelector {}

  /** The snapshot whose id has this prefix. */
  record Snapshot(String id) implements BackupSelector {}
}
