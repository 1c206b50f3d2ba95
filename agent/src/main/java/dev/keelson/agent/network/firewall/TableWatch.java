package dev.keelson.agent.network.firewall;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.ChainStates.Chain;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Detects that another program has deleted, emptied or replaced an nftables table of the agent. Only the worker of a
 * {@link RuleSync} uses an instance.
 */
public final class TableWatch {
  private final ChainStates states;
  private final Map<Chain, Optional<String>> written = new HashMap<>();

  public TableWatch(Tools tools) {
    states = new ChainStates(tools);
  }

  /** Records the present state of a table's base chains, which the caller has just written. */
  public void recordWritten(Family family, String table, Collection<String> baseChains) {
    written.keySet().removeIf(chain -> chain.family().equals(family.ip()) && chain.table().equals(table));
    baseChains.stream().map(name -> new Chain(family.ip(), table, name))
        .forEach(chain -> written.put(chain, states.of(chain)));
  }

  public boolean isIntact() {
    return written.entrySet().stream()
        .allMatch(each -> each.getValue().isPresent() && each.getValue().equals(states.of(each.getKey())));
  }
}
