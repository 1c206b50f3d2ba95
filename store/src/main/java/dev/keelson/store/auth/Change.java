package dev.keelson.store.auth;

/** The result of an {@link AuthCommand}. */
public sealed interface Change {
  /** The new state, which is the old one if nothing changed. */
  record To(AuthState next) implements Change {}

  record Refused(AuthRefusal reason) implements Change {}
}
