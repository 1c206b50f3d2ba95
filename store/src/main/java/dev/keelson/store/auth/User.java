package dev.keelson.store.auth;

import java.util.List;

/**
 * A user with roles.
 *
 * @param passwordHash empty for a user who authenticates only with a certificate
 * @param roles sorted
 * @param since the auth revision of the last password change, which invalidates earlier logins
 */
public record User(String name, String passwordHash, List<String> roles, long since) {
  public User {
    roles = List.copyOf(roles);
  }

  User with(List<String> nextRoles) {
    return new User(name, passwordHash, nextRoles, since);
  }
}
