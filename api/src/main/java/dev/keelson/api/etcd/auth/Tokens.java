package dev.keelson.api.etcd.auth;

import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.User;

/** Issues and verifies the tokens that clients send instead of a password. Thread-safe. */
interface Tokens {
  String issue(AuthState state, User user);

  Verification verify(AuthState state, String token);

  /** The result of verifying a token. */
  sealed interface Verification {
    record Known(String user) implements Verification {}

    /** The token is invalid or expired, or its user has changed since. */
    record Invalid() implements Verification {}

    /** Users or roles have changed since the token was issued, so the client must request a new one. */
    record Outdated() implements Verification {}

    /** The token comes from a member that is ahead of this one. */
    record FromTheFuture() implements Verification {}
  }
}
