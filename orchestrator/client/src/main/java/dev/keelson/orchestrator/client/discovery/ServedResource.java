package dev.keelson.orchestrator.client.discovery;

import dev.keelson.orchestrator.client.ResourceType;
import java.util.Set;

/**
 * A resource that the server has.
 *
 * @param verbs such as {@code list}
 * @param aliases its singular and its short names
 */
public record ServedResource(ResourceType type, boolean namespaced, Set<String> verbs, Set<String> aliases) {
  public ServedResource {
    verbs = Set.copyOf(verbs);
    aliases = Set.copyOf(aliases);
  }

  public boolean supportsVerbs(String... wanted) {
    return verbs.containsAll(Set.of(wanted));
  }
}
