package dev.keelson.agent.network.firewall;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The content of a table for one address family, or a part of it.
 *
 * @param containers what each named set or map holds
 * @param elements of each of them, or of those in other parts: a value for each key, empty in sets
 * @param chains the rules of each
 * @param hooks where the kernel calls a chain
 */
public record RuleSet(String table, Family family, SortedMap<String, Container> containers,
    SortedMap<String, Map<String, String>> elements, SortedMap<String, List<String>> chains,
    Map<String, String> hooks) {
  public RuleSet {
    containers = Collections.unmodifiableSortedMap(containers);
    elements = Collections.unmodifiableSortedMap(elements);
    chains = Collections.unmodifiableSortedMap(chains);
    hooks = Map.copyOf(hooks);
  }

  Map<String, String> elements(String container) {
    return elements.getOrDefault(container, Map.of());
  }

  /** How a chain begins that the kernel calls; empty for one that is called by others. */
  String hook(String chain) {
    var hook = hooks.get(chain);
    return hook == null ? "" : " { type " + hook + "; }";
  }

  /** A listing in which every line has its place: people and tests compare it. */
  @Override
  public String toString() {
    var text = new StringBuilder();
    var names = new TreeSet<>(containers.keySet());
    names.addAll(elements.keySet());
    for (var name : names) {
      if (elements(name).isEmpty()) {
        text.append("@").append(name).append('\n');
      }
      new TreeMap<>(elements(name)).forEach((key, value) ->
          text.append("@").append(name).append(' ').append(Transaction.element(key, value)).append('\n'));
    }
    chains.forEach((name, rules) -> {
      text.append(name).append('\n');
      rules.forEach(rule -> text.append("  ").append(rule).append('\n'));
    });
    return text.toString();
  }
}
