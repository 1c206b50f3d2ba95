package dev.keelson.orchestrator.authz;

import dev.keelson.orchestrator.user.User;

/** Decides what users may do. Implementations are thread-safe, and may block on a call to a webhook. */
public interface Authorizer {
  Decision decide(Attributes attributes);

  /** Lists a user's permissions in a namespace, as far as possible ({@code kubectl auth can-i --list}). */
  default UserRules rules(User user, String namespace) {
    return UserRules.unknown(getClass().getSimpleName() + " does not list rules");
  }
}
