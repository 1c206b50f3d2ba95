package dev.keelson.agent.network.firewall;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Builds a {@link RuleSet}. If a key of a map is added twice, the first value counts. Not thread-safe. */
public final class RuleSetBuilder {
  private final String table;
  private final Family family;
  private final SortedMap<String, NftSet> containers = new TreeMap<>();
  private final SortedMap<String, Map<String, String>> elements = new TreeMap<>();
  private final SortedMap<String, List<String>> chains = new TreeMap<>();
  private final Map<String, String> hooks = new HashMap<>();

  /** @param table a table that only the agent writes */
  public RuleSetBuilder(String table, Family family) {
    this.table = table;
    this.family = family;
  }

  /** Starts with a copy of the rules. */
  RuleSetBuilder(RuleSet rules) {
    this(rules.table(), rules.family());
    containers.putAll(rules.containers());
    rules.elements().forEach((container, entries) -> elements.put(container, new HashMap<>(entries)));
    chains.putAll(rules.chains());
    hooks.putAll(rules.hooks());
  }

  public Family family() {
    return family;
  }

  public void container(String name, NftSet container) {
    containers.putIfAbsent(name, container);
  }

  /** Adds an element, and returns whether the key was free. */
  public boolean put(String container, String key, String value) {
    return elements.computeIfAbsent(container, _ -> new HashMap<>()).putIfAbsent(key, value) == null;
  }

  public void put(String container, String key) {
    put(container, key, "");
  }

  /** Adds a chain unless it exists; returns the verdict that jumps to it. */
  public String chain(String name, Supplier<List<String>> rules) {
    if (!chains.containsKey(name)) {
      chains.put(name, rules.get());
    }
    return "goto " + name;
  }

  /** Returns a verdict that rejects a packet. TCP gets a reset, since ICMP errors are limited to one a second. */
  public String rejectVerdict() {
    return chain("refusal", () -> List.of("meta l4proto tcp reject with tcp reset", "reject"));
  }

  /**
   * Adds a chain that is attached to a netfilter hook.
   *
   * @param hook such as {@code filter hook forward priority 0}
   */
  public void baseChain(String name, String hook, List<String> rules) {
    hooks.put(name, hook);
    chains.put(name, rules);
  }

  public RuleSet build() {
    return new RuleSet(table, family, containers, elements, chains, hooks);
  }
}
