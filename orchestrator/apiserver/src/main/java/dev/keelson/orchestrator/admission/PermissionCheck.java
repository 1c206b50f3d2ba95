package dev.keelson.orchestrator.admission;

import dev.keelson.orchestrator.user.User;

/** Checks with the authorizers whether a user may do something that a write implies. Thread-safe. */
@FunctionalInterface
public interface PermissionCheck {
  /** Whether the user may do this with an object; {@code namespace} is empty for cluster scope. */
  boolean allows(User user, String verb, String group, String resource, String namespace, String name);
}
