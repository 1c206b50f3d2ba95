package dev.keelson.store.apply;

import dev.keelson.store.auth.AuthState;

/** Effects of an entry other than changed keys, for listeners. */
public sealed interface EntryEffects {
  record Compacted(long revision) implements EntryEffects {}

  record LeaseGranted(long id, long ttlSeconds) implements EntryEffects {}

  /** A member was added, removed or updated. */
  record MembersChanged() implements EntryEffects {}

  record LeaseRevoked(long id) implements EntryEffects {}

  /** An import has replaced the state, which is compacted at its revision. */
  record Replaced(long revision) implements EntryEffects {}

  record FormatRaised() implements EntryEffects {}

  record AuthChanged(AuthState now) implements EntryEffects {}
}
