package dev.keelson.orchestrator.cel;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** A device's attributes or capacities by domain and name. An unknown domain is empty, not an error. */
final class Domains extends AbstractMap<String, Map<String, Object>> {
  private final Map<String, Map<String, Object>> known = new HashMap<>();

  /** @param driver the domain of names that have none */
  <T> Domains(Map<String, T> byName, String driver, Function<T, Object> value) {
    byName.forEach((name, entry) -> {
      int slash = name.indexOf('/');
      known.computeIfAbsent(slash < 0 ? driver : name.substring(0, slash), _ -> new HashMap<>())
          .put(name.substring(slash + 1), value.apply(entry));
    });
  }

  @Override
  public Map<String, Object> get(Object domain) {
    return known.getOrDefault(domain, Map.of());
  }

  @Override
  public Set<Entry<String, Map<String, Object>>> entrySet() {
    return known.entrySet();
  }
}
