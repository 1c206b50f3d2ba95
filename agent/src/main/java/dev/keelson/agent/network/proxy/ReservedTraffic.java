package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.NftSet;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.firewall.Tables;
import dev.keelson.agent.network.proxy.nftables.FixedChains;
import dev.keelson.agent.network.proxy.plan.NodeAddresses;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import dev.keelson.agent.network.proxy.plan.SystemPorts;
import dev.keelson.orchestrator.object.ObjectKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Protects the traffic of the cluster from host ports, which match every local address, and sends DNS queries to the
 * node's DNS server. The kernel translates a connection only once, so a connection that is first "translated" to its
 * own destination is out of the reach of later rules. That also holds for the host ports of pods that already run. The
 * table is the same in both proxy modes. The proxy's worker owns all fields; {@link #isReserved} is for any thread.
 */
final class ReservedTraffic {
  private static final String TABLE = "keelson-reserved";
  private static final int DNS_PORT = 53;
  /** A line of {@code ss -Hltn}, with the local port. */
  private static final Pattern LISTENER = Pattern.compile("LISTEN\\s+\\d+\\s+\\d+\\s+\\S+:(\\d+)\\s");

  private final ProxySettings settings;
  private final Tables tables;
  /** The few services that have a load balancer address or the DNS address. */
  private final Map<ObjectKey, List<PortPlan>> services = new HashMap<>();
  /** The reserved TCP ports. The set only grows, so that a server which restarts keeps its ports. */
  private final Set<Integer> tcpPorts = ConcurrentHashMap.newKeySet();
  private Optional<RuleInputs> written = Optional.empty();

  private record RuleInputs(NodeLocation place, NodeAddresses nodes, boolean proxying, boolean servesDns) {}

  ReservedTraffic(ProxySettings settings) {
    this.settings = settings;
    this.tables = new Tables(settings.tools());
    tcpPorts.addAll(SystemPorts.AGENT);
    tcpPorts.add(settings.agentPort());
  }

  /** Whether the port is unavailable as a host port. Thread-safe. */
  boolean isReserved(String protocol, int port) {
    return protocol.equals("TCP") ? tcpPorts.contains(port)
        : protocol.equals("UDP") && SystemPorts.TUNNELS.contains(port);
  }

  /** Reserves the ports of those servers that run on this node. On other nodes, pods may have them as host ports. */
  void findServers(Set<Integer> apiPorts) throws ToolFailure, InterruptedException {
    var listening = LISTENER.matcher(settings.tools().run("ss", "-Hltn")).results()
        .map(line -> Integer.valueOf(line.group(1)))
        .filter(port -> SystemPorts.SERVER.contains(port) || apiPorts.contains(port)).toList();
    if (tcpPorts.addAll(listening)) {
      written = Optional.empty();
    }
  }

  void apply(PlanChange change, NodeAddresses nodes, boolean proxying, boolean servesDns)
      throws ToolFailure, InterruptedException {
    boolean changed = false;
    for (var service : change.next().entrySet()) {
      var plans = service.getValue().stream().filter(plan -> !addresses(plan).isEmpty()).toList();
      changed |= services.remove(service.getKey()) != null || !plans.isEmpty();
      if (!plans.isEmpty()) {
        services.put(service.getKey(), plans);
      }
    }
    var inputs = new RuleInputs(change.place(), nodes, proxying, servesDns);
    if (!changed && written.equals(Optional.of(inputs))) {
      return;
    }
    written = Optional.empty();
    var plans = PlanChange.flat(services);
    for (var family : Family.values()) {
      if (tables.has(family) || PlanChange.concerns(plans, family) || dns(family).isPresent()
          || !change.place().podNetworks(family).isEmpty()) {
        tables.apply(rules(plans, inputs, family));
      }
    }
    written = Optional.of(inputs);
  }

  void rewrite() throws ToolFailure, InterruptedException {
    tables.rewrite();
  }

  boolean isIntact() {
    return tables.isIntact();
  }

  /** Returns the {@code conntrack} arguments for DNS flows that began before the redirection, and so bypass it. */
  List<List<String>> unredirectedFlows() {
    return settings.dns().stream().map(InetSocketAddress::getAddress).map(address -> List.of(
        "-D", "-f", Family.of(address) == Family.IPV4 ? "ipv4" : "ipv6", "-p", "udp",
        "--orig-dst", address.getHostAddress(), "--reply-src", address.getHostAddress(),
        "--reply-port-src", Integer.toString(DNS_PORT))).toList();
  }

  private Optional<InetSocketAddress> dns(Family family) {
    return settings.dns().filter(server -> Family.of(server.getAddress()) == family);
  }

  /** Returns the addresses of a service port that may be local addresses of this node. */
  private List<String> addresses(PortPlan plan) {
    var dns = dns(plan.family()).map(server -> server.getAddress().getHostAddress());
    return Stream.concat(plan.addresses().balancer().stream(),
        dns.filter(plan.addresses().cluster()::contains).stream()).toList();
  }

  private RuleSet rules(List<PortPlan> plans, RuleInputs inputs, Family family) {
    var nodes = inputs.nodes();
    var dns = dns(family).filter(_ -> inputs.servesDns());
    var table = new RuleSetBuilder(TABLE, family);
    table.container("served", NftSet.set("ADDRESS . inet_proto . inet_service"));
    table.container("addresses", NftSet.set("ADDRESS"));
    table.container("ports", NftSet.set("inet_proto . inet_service"));
    var addresses = new HashSet<InetAddress>();
    dns.ifPresent(server -> addresses.add(server.getAddress()));
    plans.stream().filter(plan -> plan.family() == family).forEach(plan -> addresses(plan).forEach(address -> {
      addresses.add(InetAddress.ofLiteral(address));
      if (!plan.everywhere().isEmpty()) {
        table.put("served", address + " . " + plan.name().protocol() + " . " + plan.addresses().port());
      }
    }));
    // An address of the node itself keeps its host ports and node ports.
    addresses.stream().filter(address -> !nodes.isNode(address) && !address.isLoopbackAddress())
        .forEach(address -> table.put("addresses", address.getHostAddress()));
    tcpPorts.forEach(port -> table.put("ports", "tcp . " + port));
    SystemPorts.TUNNELS.forEach(port -> table.put("ports", "udp . " + port));
    // Before the services, at -110 or -100, and the host ports, at -100.
    table.baseChain("prerouting", "nat hook prerouting priority -120", List.of("fib daddr type local jump reserve"));
    table.baseChain("output", "nat hook output priority -120", List.of("fib daddr type local jump reserve"));
    table.chain("reserve", () -> chain(family, dns));
    table.chain("share-dns", () -> dns.filter(_ -> nodes.hasKubelets()).stream()
        .flatMap(server -> shareDns(inputs, family, server)).toList());
    if (!inputs.proxying()) { // route_localnet stays on when the proxy is switched off, and the proxy's guard is gone
      FixedChains.guardLoopback(table);
    }
    return table.build();
  }

  /** Lets nodes with a kubelet query this node's DNS server at the node's address. Other machines may not. */
  private static Stream<String> shareDns(RuleInputs inputs, Family family, InetSocketAddress server) {
    var nodes = inputs.nodes().agentPorts().keySet().stream().filter(address -> Family.of(address) == family)
        .map(InetAddress::getHostAddress).sorted().toList();
    var endpoint = new ProxyEndpoint(server.getAddress().getHostAddress(), server.getPort(), true);
    return Stream.of(nodes, inputs.place().podNetworks(family)).filter(clients -> !clients.isEmpty())
        .map(clients -> "%s saddr { %s } meta l4proto { tcp, udp } th dport %d dnat to %s"
            .formatted(family.ip(), String.join(", ", clients), server.getPort(), endpoint));
  }

  private static List<String> chain(Family family, Optional<InetSocketAddress> dns) {
    var destination = family.ip() + " daddr";
    var rules = new ArrayList<String>();
    // This includes DNS pods behind a service that has the DNS address.
    rules.add(destination + " . meta l4proto . th dport @served return");
    dns.ifPresent(server -> {
      var address = server.getAddress().getHostAddress();
      rules.add("%s %s meta l4proto { tcp, udp } th dport %d dnat to %s".formatted(
          destination, address, DNS_PORT, new ProxyEndpoint(address, server.getPort(), true)));
    });
    rules.add("jump share-dns");
    rules.add(destination + " @addresses dnat to " + destination);
    rules.add("meta l4proto . th dport @ports dnat to " + destination);
    return rules;
  }
}
