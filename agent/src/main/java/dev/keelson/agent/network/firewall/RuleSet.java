package dev.keelson.agent.network.firewall;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The content of an nftables table for one address family, or a part of it.
 *
 * @param containers the definitions of the sets and maps, by name
 * @param elements the keys and values of each set or map, even one that another part defines; a set has empty values
 * @param chains the rules of each chain
 * @param hooks the hook of each base chain
 */
public record RuleSet(String table, Family family, SortedMap<String, NftSet> containers,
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

  /** Returns the hook specification of a base chain; empty for a regular chain. */
  String hook(String chain) {
    var hook = hooks.get(chain);
    return hook == null ? "" : " { type " + hook + "; }";
  }

  /** Returns a listing in a stable order, so that people and tests can compare it. */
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
