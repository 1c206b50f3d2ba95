package dev.keelson.store.auth;

import dev.keelson.store.model.Bytes;

/** A replicated change of users and roles. Passwords are already hashed and random values already chosen. */
public sealed interface AuthCommand {
  /** From now on, requests need permissions. {@code secret} is the key that protects tokens. */
  record Enable(Bytes secret) implements AuthCommand {}

  record Disable() implements AuthCommand {}

  /** An empty {@code passwordHash} means a user without a password. */
  record AddUser(String name, String passwordHash) implements AuthCommand {}

  record DeleteUser(String name) implements AuthCommand {}

  record ChangePassword(String name, String passwordHash) implements AuthCommand {}

  record GrantRole(String user, String role) implements AuthCommand {}

  record RevokeRole(String user, String role) implements AuthCommand {}

  record AddRole(String name) implements AuthCommand {}

  record DeleteRole(String name) implements AuthCommand {}

  record GrantPermission(String role, Permission permission) implements AuthCommand {}

  record RevokePermission(String role, Bytes key, Bytes rangeEnd) implements AuthCommand {}
}
