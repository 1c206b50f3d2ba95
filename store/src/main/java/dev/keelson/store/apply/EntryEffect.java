package dev.keelson.store.apply;

import dev.keelson.store.auth.AuthState;

/** Effects of an entry other than changed keys, for listeners. */
public sealed interface EntryEffect {
  record Compacted(long revision) implements EntryEffect {}

  record LeaseGranted(long id, long ttlSeconds) implements EntryEffect {}

  /** A member was added, removed or updated. */
  record MembersChanged() implements EntryEffect {}

  record LeaseRevoked(long id) implements EntryEffect {}

  /** An import has replaced the state, which is compacted at its revision. */
  record Replaced(long revision) implements EntryEffect {}

  record FormatRaised() implements EntryEffect {}

  record AuthChanged(AuthState now) implements EntryEffect {}
}
