package dev.keelson.agent.network.proxy.iptables;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Builds the input of {@code iptables-restore --noflush}, which applies each table completely or not at all. Only the
 * named chains are changed, so changing one service costs only as much as its own chains.
 */
public final class RestoreScript {
  private RestoreScript() {}

  /** Overwrites all the chains. */
  public static String all(Chains chains) {
    return chains.toString();
  }

  /** Changes {@code before} into {@code after}; empty if they are equal. */
  public static String between(Chains before, Chains after) {
    return between(before, after, () -> after);
  }

  /**
   * Changes only the chains of the changed services.
   *
   * @param all supplies the chains of all services, because a common chain must be written as a whole
   */
  public static String between(Chains before, Chains after, Supplier<Chains> all) {
    var whole = before.common().equals(after.common()) ? after : all.get();
    return between("filter", before.filter(), after.filter(), whole.filter())
        + between("nat", before.nat(), after.nat(), whole.nat());
  }

  private static String between(String table, SortedMap<String, List<String>> before,
      SortedMap<String, List<String>> after, SortedMap<String, List<String>> whole) {
    var changed = new TreeMap<>(after);
    changed.entrySet().removeIf(chain -> chain.getValue().equals(before.get(chain.getKey())));
    var removed = new TreeMap<String, List<String>>();
    before.keySet().stream().filter(name -> !after.containsKey(name)).forEach(name -> removed.put(name, List.of()));
    if (changed.isEmpty() && removed.isEmpty()) {
      return "";
    }
    changed.replaceAll((name, rules) -> Chains.COMMON.contains(name) ? whole.getOrDefault(name, rules) : rules);
    changed.putAll(removed); // Flush them first: one may jump to another.
    var text = table(table, changed);
    var removals = new StringBuilder();
    removed.keySet().forEach(name -> removals.append("-X ").append(name).append('\n'));
    return text.substring(0, text.length() - "COMMIT\n".length()) + removals + "COMMIT\n";
  }

  static String table(String name, SortedMap<String, List<String>> chains) {
    var text = new StringBuilder("*" + name + "\n");
    chains.keySet().forEach(chain -> text.append(':').append(chain).append(" - [0:0]\n"));
    chains.forEach((chain, rules) ->
        rules.forEach(rule -> text.append("-A ").append(chain).append(' ').append(rule).append('\n')));
    return text.append("COMMIT\n").toString();
  }
}
