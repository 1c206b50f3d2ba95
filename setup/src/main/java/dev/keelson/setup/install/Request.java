package dev.keelson.setup.install;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the command line asks for.
 *
 * @param ticket {@code TOKEN@URL} as it was typed; if empty, {@code join} takes it from the configuration
 * @param flags values for the configuration file, by key
 */
record Request(Role role, Optional<String> ticket, Map<String, List<String>> flags, Duration timeout) {
  /** The first value of a flag. */
  Optional<String> flag(String key) {
    return flags.getOrDefault(key, List.of()).stream().findFirst();
  }

  @Override
  public String toString() {
    return role + " " + flags.keySet();
  }
}
