package dev.keelson.store.auth;

import java.util.List;

/** A named set of permissions, sorted by key, with one for each range. */
public record Role(String name, List<Permission> permissions) {
  public Role {
    permissions = List.copyOf(permissions);
  }
}
