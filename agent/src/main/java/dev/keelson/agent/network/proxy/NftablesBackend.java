package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.CombinedRules;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.firewall.Tables;
import dev.keelson.agent.network.firewall.Transaction;
import dev.keelson.agent.network.proxy.nftables.Rules;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes nftables rules, in one transaction per change and address family. Only the proxy's worker uses it. */
public final class NftablesBackend implements Backend {
  private final Tools tools;
  private final Tables tables;
  private final Map<Family, CombinedRules<ObjectKey>> rules = new EnumMap<>(Family.class);

  /** Whether an earlier agent, or a change that failed, may have left rules that no service needs. */
  private boolean mayHaveStaleRules = true;

  public NftablesBackend(Tools tools) {
    this.tools = tools;
    tables = new Tables(tools);
  }

  @Override
  public void apply(PlanChange change) throws ToolFailure, InterruptedException {
    for (var family : Family.values()) {
      if (tables.has(family) || change.concerns(family)) {
        mayHaveStaleRules |= family == Family.IPV6;
        write(change, family);
      } else if (mayHaveStaleRules) {
        remove(family);
        mayHaveStaleRules = false;
      }
    }
  }

  private void write(PlanChange change, Family family) throws ToolFailure, InterruptedException {
    var known = rules.get(family);
    if (known != null && tables.has(family) && change.restIsWritten()) {
      tables.change(family, known.replace(
          parts(change.former(), change.place(), family), parts(change.next(), change.place(), family)));
    } else {
      var all = Rules.all(change.services(), change.place(), family);
      rules.put(family, all);
      tables.apply(family, all::whole);
    }
  }

  private static Map<ObjectKey, RuleSet> parts(
      Map<ObjectKey, List<PortPlan>> plans, NodeLocation location, Family family) {
    var parts = new TreeMap<ObjectKey, RuleSet>();
    plans.forEach((service, each) -> parts.put(service, Rules.of(each, location, family)));
    return parts;
  }

  @Override
  public void check(NodeLocation location, Map<ObjectKey, List<PortPlan>> services)
      throws ToolFailure, InterruptedException {
    var plans = PlanChange.flat(services);
    for (var family : Family.values()) {
      if (PlanChange.concerns(plans, family)) {
        tables.check(Rules.all(services, location, family).whole());
      }
    }
  }

  @Override
  public void rewrite() throws ToolFailure, InterruptedException {
    tables.rewrite();
  }

  @Override
  public boolean isIntact() {
    return tables.isIntact();
  }

  @Override
  public void remove() throws InterruptedException {
    for (var family : Family.values()) {
      remove(family);
    }
  }

  private void remove(Family family) throws InterruptedException {
    try {
      tools.runWithInput(Transaction.deleteTable(Rules.empty(family)), "nft", "-f", "-");
    } catch (ToolFailure absent) {
      // A machine without the program, or without such addresses, has no such rules.
    }
  }
}
