package dev.keelson.store.auth;

/** The result of an {@link AuthCommand}. */
public sealed interface AuthResult {
  /** The new state, which is the old one if nothing changed. */
  record To(AuthState next) implements AuthResult {}

  record Refused(AuthRefusal reason) implements AuthResult {}
}
