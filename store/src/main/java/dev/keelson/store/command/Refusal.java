package dev.keelson.store.command;

import dev.keelson.store.auth.AuthRefusal;

/** Why the store refused a request. It is a value, not an exception, because refusals are replicated results. */
public sealed interface Refusal {
  record Compacted(long asked, long compactedTo) implements Refusal {}

  record FutureRevision(long asked, long current) implements Refusal {}

  /** A change of users or roles was refused. */
  record Auth(AuthRefusal reason) implements Refusal {}

  /** {@code ignore_value} or {@code ignore_lease} on a key that is not there. */
  record KeyNotFound() implements Refusal {}

  /** The response does not fit into memory. {@code done} is true if the request was executed anyway. */
  record ResponseTooLarge(boolean done) implements Refusal {}

  /** A range that is not sorted by key has more keys than fit into memory. */
  record TooMuchToSort() implements Refusal {}

  record LeaseNotFound(long id) implements Refusal {}

  record LeaseExists(long id) implements Refusal {}

  record MemberNotFound(long id) implements Refusal {}

  record MemberRemoved(long id) implements Refusal {}

  record MemberExists(long id) implements Refusal {}

  /** Another member has one of the peer URLs. */
  record PeerUrlExists() implements Refusal {}

  record NotLearner(long id) implements Refusal {}

  record TooManyLearners() implements Refusal {}

  record NoSpace() implements Refusal {}

  record Corrupt() implements Refusal {}

  /** An import is in progress. */
  record Restoring() implements Refusal {}
}
