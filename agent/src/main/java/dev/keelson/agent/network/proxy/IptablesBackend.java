package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.ChainStates;
import dev.keelson.agent.network.firewall.ChainStates.Chain;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.iptables.Chains;
import dev.keelson.agent.network.proxy.iptables.Layout;
import dev.keelson.agent.network.proxy.iptables.RestoreScript;
import dev.keelson.agent.network.proxy.iptables.ServiceChains;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes chains with kube-proxy's names, using the machine's {@code iptables}. Only the proxy's worker uses it. */
public final class IptablesBackend implements Backend {
  private static final Logger LOG = LoggerFactory.getLogger(IptablesBackend.class);

  /** Chains of one service or endpoint, also in kube-proxy's later layouts. */
  static final Pattern SERVICE_CHAIN = Pattern.compile("KUBE-(EXT|FW|SEP|SVC|SVL|XLB)-[A-Z2-7]+");

  /** The jumps from built-in chains to the proxy's: table, chain, conntrack state, comment, target. */
  private static final List<List<String>> JUMPS = List.of(
      List.of("nat", "PREROUTING", "", "kubernetes service portals", "KUBE-SERVICES"),
      List.of("nat", "OUTPUT", "", "kubernetes service portals", "KUBE-SERVICES"),
      List.of("nat", "POSTROUTING", "", "kubernetes postrouting rules", "KUBE-POSTROUTING"),
      List.of("filter", "INPUT", "NEW", "kubernetes externally-visible service portals", "KUBE-EXTERNAL-SERVICES"),
      List.of("filter", "INPUT", "", "", "KUBE-FIREWALL"),
      List.of("filter", "FORWARD", "", "kubernetes forwarding rules", "KUBE-FORWARD"),
      List.of("filter", "FORWARD", "NEW", "kubernetes service portals", "KUBE-SERVICES"),
      List.of("filter", "FORWARD", "NEW", "kubernetes externally-visible service portals", "KUBE-EXTERNAL-SERVICES"),
      List.of("filter", "OUTPUT", "NEW", "kubernetes service portals", "KUBE-SERVICES"),
      List.of("filter", "OUTPUT", "", "", "KUBE-FIREWALL"));
  /** One jump in each table, whose absence shows that the table was flushed. */
  private static final List<List<String>> MARKERS = List.of(JUMPS.getFirst(), JUMPS.getLast());

  private final Tools tools;
  private final Layout layout;

  /** Computes all chains of a family again for a full rewrite. */
  private final Map<Family, Supplier<Chains>> applied = new EnumMap<>(Family.class);
  private final ChainStates states;
  private List<Optional<String>> seen = List.of();

  public IptablesBackend(Tools tools, Layout layout) {
    this.tools = tools;
    this.layout = layout;
    this.states = new ChainStates(tools);
  }

  @Override
  public void apply(PlanChange change) throws ToolFailure, InterruptedException {
    for (var family : Family.values()) {
      boolean known = applied.containsKey(family);
      if (!known && !change.concerns(family)) {
        continue;
      }
      Supplier<Chains> all = () -> chains(PlanChange.flat(change.services()), change.place(), family);
      if (known && change.restIsWritten()) {
        restore(family, RestoreScript.between(chains(PlanChange.flat(change.former()), change.place(), family),
            chains(PlanChange.flat(change.next()), change.place(), family), all));
      } else {
        var chains = all.get();
        writeAll(family, chains);
        deleteUnusedChains(family, chains);
      }
      applied.put(family, all);
    }
  }

  private Chains chains(Collection<PortPlan> plans, NodeLocation location, Family family) {
    return ServiceChains.of(plans, location, family, layout);
  }

  /** Removes the unused chains of services and endpoints that an earlier run has left. */
  private void deleteUnusedChains(Family family, Chains desired) throws InterruptedException {
    try {
      var left = new TreeMap<String, List<String>>();
      tools.run(program(family) + "-save", "-t", "nat").lines().filter(line -> line.startsWith(":"))
          .map(line -> line.substring(1).split(" ", 2)[0])
          .filter(chain -> SERVICE_CHAIN.matcher(chain).matches() && !desired.nat().containsKey(chain))
          .forEach(chain -> left.put(chain, List.of()));
      restore(family, RestoreScript.between(
          new Chains(left, new TreeMap<>()), new Chains(new TreeMap<>(), new TreeMap<>())));
    } catch (ToolFailure used) {
      LOG.debug("Failed to delete the iptables chains of removed services: {}", used.getMessage());
    }
  }

  @Override
  public void check(NodeLocation location, Map<ObjectKey, List<PortPlan>> services)
      throws ToolFailure, InterruptedException {
    var plans = PlanChange.flat(services);
    for (var family : Family.values()) {
      if (PlanChange.concerns(plans, family)) {
        // With --test, iptables only parses. In an empty network namespace the kernel checks the rules too.
        tools.runWithInput(RestoreScript.all(chains(plans, location, family)),
            "unshare", "--net", program(family) + "-restore", "-w", "5");
      }
    }
  }

  @Override
  public void rewrite() throws ToolFailure, InterruptedException {
    for (var each : applied.entrySet()) {
      writeAll(each.getKey(), each.getValue().get());
    }
  }

  /** Other programs change the built-in chains too, so a change only leads to a check of the jumps. */
  @Override
  public boolean isIntact() throws InterruptedException {
    var now = applied.keySet().stream().flatMap(family -> MARKERS.stream().flatMap(jump -> Stream.of(
        states.of(new Chain(family.ip(), jump.get(0), jump.get(1))), states.ofLegacy(family, jump.get(0))))).toList();
    if (!now.equals(seen)) {
      try {
        for (var family : applied.keySet()) {
          for (var jump : MARKERS) {
            tools.run(command(family, jump, "-C", rule(jump)));
          }
        }
      } catch (ToolFailure missing) {
        return false;
      }
      seen = now;
    }
    return true;
  }

  private void writeAll(Family family, Chains chains) throws ToolFailure, InterruptedException {
    restore(family, RestoreScript.all(chains));
    for (var jump : JUMPS.reversed()) { // each is inserted at the top
      insertJump(family, jump);
    }
  }

  /**
   * Removes the jumps and KUBE-POSTROUTING, whose absence tells the next start that this is done. Other chains stay.
   */
  @Override
  public void remove() throws InterruptedException {
    for (var family : Family.values()) {
      try {
        tools.run(program(family), "-w", "-t", "nat", "-S", "KUBE-POSTROUTING");
        for (var jump : JUMPS) {
          deleteJump(family, jump);
        }
        tools.run(program(family), "-w", "-t", "nat", "-F", "KUBE-POSTROUTING");
        tools.run(program(family), "-w", "-t", "nat", "-X", "KUBE-POSTROUTING");
      } catch (ToolFailure absent) {
        // There are none, or the program is not installed.
      }
    }
  }

  private void deleteJump(Family family, List<String> jump) throws InterruptedException {
    try {
      tools.run(command(family, jump, "-D", rule(jump)));
    } catch (ToolFailure missing) {
      // The jump does not exist.
    }
  }

  private static List<String> rule(List<String> jump) {
    return Stream.of(
        jump.get(2).isEmpty() ? List.<String>of() : List.of("-m", "conntrack", "--ctstate", jump.get(2)),
        jump.get(3).isEmpty() ? List.<String>of() : List.of("-m", "comment", "--comment", jump.get(3)),
        List.of("-j", jump.get(4))).flatMap(List::stream).toList();
  }

  /** Inserts the jump unless it exists. */
  private void insertJump(Family family, List<String> jump) throws ToolFailure, InterruptedException {
    var rule = rule(jump);
    try {
      tools.run(command(family, jump, "-C", rule));
    } catch (ToolFailure missing) {
      tools.run(command(family, jump, "-I", rule));
    }
  }

  private static String[] command(Family family, List<String> jump, String verb, List<String> rule) {
    return Stream.concat(
        Stream.of(program(family), "-w", "5", "-t", jump.get(0), verb, jump.get(1)), rule.stream())
        .toArray(String[]::new);
  }

  private void restore(Family family, String text) throws ToolFailure, InterruptedException {
    if (!text.isEmpty()) {
      tools.runWithInput(text, program(family) + "-restore", "-w", "5", "--noflush");
    }
  }

  private static String program(Family family) {
    return family == Family.IPV4 ? "iptables" : "ip6tables";
  }
}
