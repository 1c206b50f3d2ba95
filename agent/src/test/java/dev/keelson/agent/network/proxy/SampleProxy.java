package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.Transaction;
import dev.keelson.agent.network.proxy.iptables.Layout;
import dev.keelson.agent.network.proxy.nftables.Rules;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.orchestrator.object.ObjectKey;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tells a backend of one cluster after the other, and what differs, as the proxy does. */
public final class SampleProxy {
  private final Backend backend;
  private final NodeLocation place;
  private SortedMap<ObjectKey, List<PortPlan>> written = new TreeMap<>();
  private boolean begun;

  SampleProxy(Backend backend, NodeLocation place) {
    this.backend = backend;
    this.place = place;
  }

  /** With the usual ports of agent and DNS. */
  public static ProxySettings settings(String node, ProxySettings.Mode mode, Tools tools) {
    return new ProxySettings(node, mode, Layout.USUAL, 10_250, Optional.of(new InetSocketAddress("10.96.0.10", 10_253)),
        tools, new DisputedPods());
  }

  private static SortedMap<ObjectKey, List<PortPlan>> services(SampleCluster cluster, NodeLocation place) {
    return cluster.plans(place).stream().collect(Collectors.groupingBy(
        plan -> new ObjectKey(plan.name().namespace(), plan.name().service()), TreeMap::new, Collectors.toList()));
  }

  /** What {@code nft} is given at first. */
  static String text(SampleCluster cluster, NodeLocation place) {
    return Transaction.replaceTable(Rules.all(services(cluster, place), place, Family.IPV4).whole(), Map.of());
  }

  Backend backend() {
    return backend;
  }

  void apply(SampleCluster cluster) throws Exception {
    var services = services(cluster, place);
    var keys = new TreeSet<>(services.keySet());
    keys.addAll(written.keySet());
    var former = new TreeMap<ObjectKey, List<PortPlan>>();
    keys.forEach(key -> former.put(key, written.getOrDefault(key, List.of())));
    former.entrySet().removeIf(each -> each.getValue().equals(services.getOrDefault(each.getKey(), List.of())));
    backend.apply(new PlanChange(place, services, former, begun));
    begun = true;
    written = services;
  }
}
