package dev.keelson.store;

import dev.keelson.store.command.Refusal;

/** The result of {@link View#hash}. */
public sealed interface HashOutcome {
  record Hash(int crc32c, long revision, long compactedTo) implements HashOutcome {}

  record Refused(Refusal refusal) implements HashOutcome {}
}
