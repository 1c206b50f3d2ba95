package dev.keelson.setup.install;

import dev.keelson.setup.check.Check;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parsed command line of init, join, rejoin or restore.
 *
 * @param ticket {@code TOKEN@URL} as it was typed; if empty, {@code join} takes it from the configuration
 * @param flags values for the configuration file, by key
 * @param ignored the checks whose errors are only warnings
 */
record Request(Action action, Role role, Optional<String> ticket, Map<String, List<String>> flags, Duration timeout,
    Set<Check> ignored) {

  Request withRole(Role other) {
    return new Request(action, other, ticket, flags, timeout, ignored);
  }

  /** Returns a copy without the flags whose keys begin with {@code prefix}. */
  Request without(String prefix) {
    var rest = new LinkedHashMap<>(flags);
    rest.keySet().removeIf(key -> key.startsWith(prefix));
    return new Request(action, role, ticket, rest, timeout, ignored);
  }

  /** The first value of a flag. */
  Optional<String> flag(String key) {
    return flags.getOrDefault(key, List.of()).stream().findFirst();
  }

  @Override
  public String toString() {
    return role + " " + flags.keySet();
  }
}
