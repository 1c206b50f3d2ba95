package dev.keelson.agent.network.firewall;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the input of {@code nft -f -}, which the kernel applies completely or not at all. So no packet sees half of a
 * change, and existing connections are not affected. Each instance lives for one call.
 */
public final class Transaction {
  private static final String TABLE_COMMENT = "written by Keelson's node agent, which replaces what others write here";

  private final StringBuilder text = new StringBuilder();
  private final RuleSet target;

  private Transaction(RuleSet target) {
    this.target = target;
  }

  /**
   * Replaces the table that an earlier agent may have left.
   *
   * @param dynamicElements the elements that packets had added to each dynamic set of that table
   */
  public static String replaceTable(RuleSet rules, Map<String, List<String>> dynamicElements) {
    var transaction = new Transaction(rules);
    transaction.line("add table", "").line("delete table", "").whole();
    rules.containers().forEach((name, container) -> {
      if (container.filledByPackets()) {
        transaction.elements("add element", name,
            dynamicElements.getOrDefault(name, List.of()).stream().map(element -> Map.entry(element, "")).toList());
      }
    });
    return transaction.text.toString();
  }

  /** Replaces everything by {@code rules}, but keeps the sets that remember which client uses which endpoint. */
  public static String rewriteTable(RuleSet rules) {
    return new Transaction(rules).whole();
  }

  /** Changes {@code before} into {@code after}; empty if they are equal. */
  public static String between(RuleSet before, RuleSet after) {
    return new Transaction(after).change(before);
  }

  /** Deletes the table, whether or not it exists. */
  public static String deleteTable(RuleSet rules) {
    return new Transaction(rules).line("add table", "").line("delete table", "").text.toString();
  }

  private String whole() {
    line("add table", "{ comment \"" + TABLE_COMMENT + "\"; }");
    target.containers().forEach((name, container) -> {
      addContainer(name, container);
      if (!container.filledByPackets()) {
        line("flush " + container.kind(), name);
      }
    });
    target.chains().keySet().forEach(this::addChain);
    target.chains().keySet().forEach(name -> line("flush chain", name));
    target.chains().forEach(this::addRules);
    target.elements().forEach((name, entries) -> elements("add element", name, entries.entrySet()));
    return text.toString();
  }

  /** References are removed before what they refer to, and added after it. */
  private String change(RuleSet before) {
    var oldChains = without(before.chains(), target.chains());
    var newChains = without(target.chains(), before.chains());
    var changed = new TreeMap<>(target.chains());
    changed.entrySet().removeIf(chain ->
        before.chains().getOrDefault(chain.getKey(), chain.getValue()).equals(chain.getValue()));
    without(target.containers(), before.containers()).forEach(this::addContainer);
    newChains.keySet().forEach(this::addChain);
    changed.keySet().forEach(name -> line("flush chain", name));
    oldChains.keySet().forEach(name -> line("flush chain", name));
    before.elements().forEach((name, entries) ->
        elements("delete element", name, difference(entries, target.elements(name))));
    newChains.forEach(this::addRules);
    changed.forEach(this::addRules);
    target.elements().forEach((name, entries) ->
        elements("add element", name, difference(entries, before.elements(name))));
    oldChains.keySet().forEach(name -> line("delete chain", name));
    without(before.containers(), target.containers()).forEach((name, container) ->
        line("delete " + container.kind(), name));
    return text.toString();
  }

  private static <V> SortedMap<String, V> without(SortedMap<String, V> some, SortedMap<String, V> others) {
    var rest = new TreeMap<>(some);
    rest.keySet().removeAll(others.keySet());
    return rest;
  }

  /** Returns the entries of {@code some} that {@code others} lacks or has with another value. */
  private static List<Map.Entry<String, String>> difference(Map<String, String> some, Map<String, String> others) {
    return some.entrySet().stream()
        .filter(entry -> !Objects.equals(others.get(entry.getKey()), entry.getValue())).toList();
  }

  private void addContainer(String name, NftSet container) {
    line("add " + container.kind(), name + " " + container.definition(target.family()));
  }

  private void addChain(String name) {
    line("add chain", name + target.hook(name));
  }

  private void addRules(String chain, List<String> rules) {
    rules.forEach(rule -> line("add rule", chain + " " + rule));
  }

  private void elements(String verb, String container, Collection<Map.Entry<String, String>> entries) {
    if (entries.isEmpty()) {
      return;
    }
    line(verb, container + " {");
    boolean whole = verb.startsWith("add");
    entries.forEach(entry ->
        text.append(whole ? element(entry.getKey(), entry.getValue()) : entry.getKey()).append(",\n"));
    text.append("}\n");
  }

  static String element(String key, String value) {
    return value.isEmpty() ? key : key + " : " + value;
  }

  private Transaction line(String verb, String rest) {
    text.append(verb).append(' ').append(target.family().ip()).append(' ').append(target.table()).append(' ')
        .append(rest).append('\n');
    return this;
  }
}
