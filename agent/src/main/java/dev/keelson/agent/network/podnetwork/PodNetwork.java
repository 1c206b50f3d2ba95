package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.address.PodRanges;
import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.agent.network.firewall.RuleSync;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ClusterNetwork.Mode;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the network of the node's pods. The network stays when the agent stops, because the pods keep running. The
 * worker of its {@link RuleSync} owns the mutable fields; the public methods are for any thread.
 */
public final class PodNetwork implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PodNetwork.class);

  /** The resync period, for routes to nodes that are not probed. The kernel silently drops a down device's routes. */
  private static final Duration RESYNC_PERIOD = Duration.ofSeconds(30);
  private static final int DEFAULT_AGENT_PORT = 10_250;

  private final NetworkSettings settings;
  private final Tools tools;
  private final TypedInformer<Node> nodes;
  private final RuleReporter reporter;
  private final RuleSync ruleSync;
  private final CompletableFuture<Void> policiesReady;
  private final Runnable unsubscribe;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  /** Why the pods of a node had no route in the last round, so that each cause is reported once. */
  private Map<String, String> unrouted = Map.of();
  private final Routing routing;
  private final WireGuard wireGuard;
  private final HostPorts hostPorts = new HostPorts();
  private final NetworkTable table;
  private final HostFirewall firewall;
  private List<String> firewallErrors = List.of();
  private Optional<KernelSettings> kernel = Optional.empty();
  /** Whether the last round has left the pod network to another plugin. */
  private boolean usesOtherPlugin;
  /** The CNI files of other networks that were last reported. */
  private List<String> ignoredCniFiles = List.of();

  private PodNetwork(NetworkSettings settings, TypedInformer<Node> nodes, CompletableFuture<Void> policiesReady,
      InstantSource clock, RuleReporter reporter) {
    this.settings = settings;
    this.tools = settings.tools();
    this.nodes = nodes;
    this.reporter = reporter;
    this.ruleSync = new RuleSync("the pod network", new SyncWork(), RESYNC_PERIOD, clock, reporter);
    this.routing = new Routing(tools, ruleSync::requestSync);
    this.wireGuard = new WireGuard(tools, settings.client(), clock);
    this.table = new NetworkTable(tools, hostPorts);
    this.firewall = new HostFirewall(tools, settings.state());
    this.policiesReady = policiesReady;
    var _ = policiesReady.thenRun(ruleSync::requestSync);
    this.unsubscribe = nodes.listen((before, after) -> {
      if (!before.map(PodNetwork::inputs).equals(after.map(PodNetwork::inputs))) {
        ruleSync.requestSync();
      }
    });
  }

  /** Returns the fields of a node that a round depends on. */
  private static List<Object> inputs(Node node) {
    return List.of(PodRanges.Claim.of(node), ClusterNetwork.of(node), ClusterNetwork.unknownMode(node),
        WireGuard.publicKey(node), agentPort(node), Tunnel.translatedSources(node), NodeIps.router(node),
        ReplicatedStorage.canHoldCopy(node));
  }

  /** Returns the address at which other nodes reach this one through the tunnel; empty without a pod CIDR. */
  public static Optional<String> tunnelAddress(Node node) {
    return node.spec().podCIDRs().stream().findFirst().map(Tunnel::ownAddress);
  }

  private static int agentPort(Node node) {
    var endpoint = node.status().daemonEndpoints().kubeletEndpoint();
    return endpoint.hasPort() ? endpoint.port() : DEFAULT_AGENT_PORT;
  }

  /**
   * Starts; pods can be connected once the node has its pod network.
   *
   * @param nodes all nodes of the cluster; the caller closes the informer
   * @param policiesReady completes when network policies are in force, and pods may be connected
   */
  public static PodNetwork start(NetworkSettings settings, TypedInformer<Node> nodes,
      CompletableFuture<Void> policiesReady, InstantSource clock, RuleReporter reporter) {
    var network = new PodNetwork(settings, nodes, policiesReady, clock, reporter);
    network.ruleSync.requestSync();
    network.ruleSync.begin(nodes.synced());
    return network;
  }

  /** Whether an earlier run has configured the container runtime, which can then connect pods from its start on. */
  public static boolean isConfigured(Path configurations) {
    return Files.exists(configuration(configurations));
  }

  /** Returns the CNI file with which the container runtime attaches pods. */
  public static Path configuration(Path configurations) {
    return configurations.resolve(CniConfiguration.FILE);
  }

  /** Completes when pods can be connected: the runtime is configured, or another plugin has to do that. */
  public CompletableFuture<Void> ready() {
    return ready;
  }

  /** Handles an event of the informer for this node's pods. */
  public void podChanged(Optional<Pod> before, Optional<Pod> after) {
    if (hostPorts.podChanged(before, after)) {
      ruleSync.requestSync();
    }
  }

  /** Repairs a missing route or a broken path to another node's pods now, instead of in the next round. Blocks. */
  public void checkPath(Network podNetwork) throws InterruptedException {
    try {
      if (!routing.checkPath(podNetwork.toString())) {
        ruleSync.requestSync();
      }
    } catch (IOException failed) {
      LOG.debug("Failed to look up the route to {}: {}", podNetwork, failed.getMessage());
    }
  }

  private final class SyncWork implements RuleSync.Work {
    @Override
    public void apply() throws IOException, InterruptedException {
      write();
    }

    @Override
    public void rewrite() throws IOException, InterruptedException {
      write();
    }

    @Override
    public boolean isIntact() throws IOException {
      if (usesOtherPlugin) {
        settings.directories().useForeign(); // its installer may write its files at any time
      } else if (kernel.isPresent() && !settings.directories().foreignFiles().equals(ignoredCniFiles)) {
        return false;
      } else if (kernel.isPresent() && ready.isDone() && settings.directories().isEdited()) {
        ruleSync.requestSync();
      }
      return kernel.isEmpty() || (kernel.get().disabledSettings(tools).isEmpty() && table.isIntact()
          && firewall.isUnchanged());
    }
  }

  private void write() throws IOException, InterruptedException {
    var all = nodes.lister().all();
    var found = all.stream().filter(node -> node.name().equals(settings.nodeName())).findFirst();
    if (found.isEmpty()) {
      kernel = Optional.empty();
      return; // The cluster's mode is unknown, and the default one would end encryption.
    }
    var node = found.get();
    if (ClusterNetwork.unknownMode(node).isPresent()) {
      throw new ToolFailure("this version does not support the cluster's --pod-network="
          + ClusterNetwork.unknownMode(node).get() + "; upgrade the node");
    }
    var ranges = PodRanges.of(all, settings.nodeName());
    var topology = topology(node, all.stream().map(each -> Peer.of(each, ranges)).toList());
    if (topology.mode() == Mode.NONE) {
      yieldToOtherPlugin(topology, node);
      return;
    }
    usesOtherPlugin = false;
    reportForeignFiles(node);
    var plan = routing.plan(topology);
    var translated = all.stream().flatMap(each -> Tunnel.translatedSources(each).stream()).toList();
    table.write(topology, plan.direct(), translated);
    openFirewall(openings(topology, node), node);
    var causes = new TreeMap<>(ranges.refusals());
    all.stream().filter(other -> ClusterNetwork.isSeparatedByNat(node, other)).forEach(other ->
        causes.putIfAbsent(other.name(), "there is NAT between them; give the servers --pod-network=wireguard"));
    boolean encrypted = topology.mode() == Mode.WIREGUARD && !topology.self().podNetworks().isEmpty();
    if (encrypted) {
      wireGuard.apply(topology, all).forEach(causes::putIfAbsent);
    }
    var failures = routing.apply(plan);
    topology.peers().forEach(peer -> peer.podNetworks().stream().filter(failures::containsKey)
        .forEach(network -> causes.putIfAbsent(peer.name(), String.valueOf(failures.get(network)))));
    report(causes);
    setKernel(topology, node);
    if (ranges.refusals().containsKey(settings.nodeName())) {
      throw new IOException(ranges.refusals().get(settings.nodeName()) + "; delete the node and let it join again");
    }
    routing.probe(plan, failures.keySet());
    configure(topology.self(), plan.mtu());
    if (encrypted) { // Last, because it needs the API, whereas the node's own pods must not.
      wireGuard.publish(settings.nodeName(), all);
    }
  }

  /** Removes what would conflict with another pod network. The bridge stays for the pods that are still on it. */
  private void yieldToOtherPlugin(Topology topology, Node node) throws IOException, InterruptedException {
    if (isConfigured(settings.configurations()) && FormerBridge.pods(topology.links()) > 0) {
      reporter.warn(Node.TYPE, node, "PodNetworkChanged", "The cluster has changed to --pod-network=none, and the"
          + " running pods of this node stay on the former network without its routes; reboot the node");
    }
    FormerBridge.removeIfUnused(settings, topology);
    settings.directories().useForeign();
    if (!usesOtherPlugin) {
      loadBridgeFilter(node);
      ignoredCniFiles = List.of();
      var plan = routing.plan(topology);
      routing.probe(plan, routing.apply(plan).keySet());
      table.remove();
      usesOtherPlugin = true;
    }
    openFirewall(FirewallOpenings.NONE, node);
    setKernel(topology, node);
    ready.complete(null);
  }

  private void reportForeignFiles(Node node) throws IOException {
    var names = settings.directories().foreignFiles();
    if (!ignoredCniFiles.containsAll(names)) {
      reporter.warn(Node.TYPE, node, "CNIConfigIgnored", "Ignoring " + String.join(", ", names) + " in "
          + settings.configurations() + ", because the built-in pod network is on; uninstall the other network and"
          + " delete its files, or give the servers --pod-network=none");
    }
    ignoredCniFiles = names;
  }

  /** Whether rules of the agent must see the packets between two pods on a bridge, such as Flannel's. */
  private static boolean hasRulesForPods(Node node) {
    return ClusterNetwork.of(node).serviceProxy() || ClusterNetwork.of(node).networkPolicy();
  }

  private void loadBridgeFilter(Node node) throws IOException, InterruptedException {
    try {
      if (hasRulesForPods(node)) {
        KernelSettings.loadBridgeFilter(KernelSettings.NET, tools);
      }
    } catch (ToolFailure failed) {
      LOG.warn("If the pod network uses a bridge, {}", failed.getMessage());
    }
  }

  private void setKernel(Topology topology, Node node) throws IOException, InterruptedException {
    boolean bridge = topology.mode() != Mode.NONE
        || (hasRulesForPods(node) && KernelSettings.hasBridgeFilter(KernelSettings.NET, tools));
    var wanted = new KernelSettings(KernelSettings.NET, bridge,
        topology.self().podNetworks().stream().anyMatch(Peer::isIpv6), ClusterNetwork.of(node).serviceProxy());
    kernel = Optional.of(wanted);
    wanted.apply(tools);
    if (wanted.proxy()) {
      tools.runInNamespace(() -> ConntrackLimits.apply(KernelSettings.NET, Runtime.getRuntime().availableProcessors()))
          .forEach(name -> LOG.info("Changed the kernel setting net/{}", name));
    }
  }

  private static FirewallOpenings openings(Topology topology, Node node) {
    var cluster = PodRanges.Claim.of(node).cluster().stream().map(Network::toString).toList();
    return new FirewallOpenings(
        cluster.isEmpty() ? topology.peers().stream().flatMap(peer -> peer.podNetworks().stream()).toList() : cluster,
        topology.others().stream().flatMap(peer -> peer.addresses().stream()).distinct().sorted().toList(),
        switch (topology.mode()) {
          case AUTO, VXLAN -> List.of(Tunnel.PORT);
          case WIREGUARD -> List.of(WireGuard.PORT);
          case DIRECT, NONE -> List.of();
        }, agentPort(node), ReplicatedStorage.canHoldCopy(node));
  }

  /** A failure is only an event: the firewall may let pods through anyway, and the self-test finds out. */
  private void openFirewall(FirewallOpenings openings, Node node) throws InterruptedException {
    var errors = firewall.apply(openings);
    if (!errors.isEmpty() && !errors.equals(firewallErrors)) {
      reporter.warn(Node.TYPE, node, "FailedToOpenFirewall", "Failed to update the machine's firewall; allow"
          + " forwarding from and to the pod ranges, and input from them: " + String.join("; ", errors));
    }
    firewallErrors = errors;
  }

  private void report(Map<String, String> causes) {
    causes.forEach((name, cause) -> {
      if (!cause.equals(unrouted.get(name))) {
        nodes.lister().get(ObjectKey.of(name)).ifPresent(node -> reporter.warn(Node.TYPE, node,
            "FailedToCreateRoute", "Node " + settings.nodeName() + " has no route to the pods of this node: " + cause));
      }
    });
    unrouted = causes;
  }

  private Topology topology(Node node, List<Peer> peers) throws IOException, InterruptedException {
    var self = peers.stream().filter(peer -> peer.name().equals(settings.nodeName())).findFirst().orElseThrow();
    var routes = self.addresses().stream().anyMatch(Peer::isIpv6) ? tools.readJson("ip", "-j", "-6", "route", "show")
        : JsonNodeFactory.instance.arrayNode();
    var links = tools.readJson("ip", "-d", "-j", "addr", "show");
    return new Topology(ClusterNetwork.of(node).mode(), self, peers,
        Underlay.of(links, routes, self.addresses()), links, settings.mtuMax());
  }

  /** Writes the CNI configuration. Must follow rules and routes: the runtime then counts the network as ready. */
  private void configure(Peer self, Optional<Integer> mtu) throws IOException, InterruptedException {
    var own = self.podNetworks();
    if (own.isEmpty() || !policiesReady.isDone()) {
      return;
    }
    var text = CniConfiguration.of(own, mtu).toPrettyString() + "\n";
    settings.directories().write(text.getBytes(StandardCharsets.UTF_8));
    FormerNetworks.removeAddresses(tools, own);
    ready.complete(null);
  }

  @Override
  public void close() {
    unsubscribe.run();
    ruleSync.close();
    routing.close();
  }
}
