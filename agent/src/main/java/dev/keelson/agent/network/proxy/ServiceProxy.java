package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.address.Protocols;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.RuleBisector;
import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.agent.network.firewall.RuleSync;
import dev.keelson.agent.network.proxy.plan.ClusterAddresses;
import dev.keelson.agent.network.proxy.plan.NodeAddresses;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.Observations;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.ContainerPort;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes packets for services to their endpoints. The rules stay when the agent stops, so connections continue, and the
 * next start takes them over. The worker "rules of services" writes them, and owns the fields that are neither atomic
 * nor volatile; the public methods are for any thread.
 */
public final class ServiceProxy implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceProxy.class);

  /** The time between full rewrites. Writing ten thousand services takes half a second. */
  private static final Duration RESYNC_PERIOD = Duration.ofMinutes(5);

  private final ProxySettings settings;
  private Backend backend;
  /** Whether the backend has been given rules; empty before the first round. */
  private Optional<Boolean> proxying = Optional.empty();
  private final AtomicBoolean enabled = new AtomicBoolean(true);
  private final AtomicBoolean servesDns = new AtomicBoolean(true);
  private final ClusterAddresses addresses;
  private final ServicePlans plans;
  private final ReservedTraffic reserved;
  private final String nodeName;
  private final TypedInformer<Node> nodes;
  private final RuleReporter reporter;
  private final AtomicBoolean nodesChanged = new AtomicBoolean(true);
  private final RuleSync ruleSync;
  private final ProxyMetrics metrics;
  private final AtomicReference<Optional<NodeLocation>> location = new AtomicReference<>(Optional.empty());
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final Tools tools;
  private final List<Runnable> subscriptions = new ArrayList<>();
  private final Conntrack conntrack;
  private final DepartedServers departed;
  private final UnreachablePods unreachablePods;
  private volatile Set<Network> unreachable = Set.of();
  private NodeAddresses nodeAddresses = NodeAddresses.NONE;

  private ServiceProxy(ProxySettings settings, ServiceCache services, TypedInformer<Node> nodes, InstantSource clock,
      RuleReporter reporter) {
    this.nodeName = settings.nodeName();
    this.nodes = nodes;
    this.reporter = reporter;
    this.tools = settings.tools();
    this.settings = settings;
    this.backend = backend(settings.mode() == ProxySettings.Mode.IPTABLES);
    addresses = new ClusterAddresses(settings.dns().map(InetSocketAddress::getAddress));
    plans = new ServicePlans(services, addresses, reporter);
    reserved = new ReservedTraffic(settings);
    conntrack = new Conntrack(tools);
    departed = new DepartedServers(DepartedServers.GRACE, conntrack::deleteEntries);
    unreachablePods = new UnreachablePods(conntrack, clock);
    metrics = new ProxyMetrics(clock);
    ruleSync = new RuleSync("services", new SyncWork(), RESYNC_PERIOD, clock, reporter);
  }

  private Backend backend(boolean iptables) {
    return iptables ? new IptablesBackend(tools, settings.layout()) : new NftablesBackend(tools);
  }

  /**
   * Starts. The first rules are written when all services and the node are known.
   *
   * @param services the services; the caller closes them and {@code nodes}
   */
  public static ServiceProxy start(ProxySettings settings, ServiceCache services, TypedInformer<Node> nodes,
      InstantSource clock, RuleReporter reporter) {
    var proxy = new ServiceProxy(settings, services, nodes, clock, reporter);
    proxy.subscriptions.add(services.listenToSlices(proxy.metrics::sliceChanged));
    proxy.subscriptions.add(services.listen(proxy::onServiceChange));
    proxy.subscriptions.add(nodes.listen((_, after) -> after
        .filter(node -> node.name().equals(settings.nodeName())).ifPresent(proxy::onNodeChange)));
    proxy.subscriptions.add(nodes.listen((before, after) -> {
      if (!before.map(NodeAddresses::inputs).equals(after.map(NodeAddresses::inputs))) {
        proxy.nodesChanged.set(true);
        proxy.ruleSync.requestSync();
      }
    }));
    settings.disputed().onChange(proxy.ruleSync::requestSync);
    proxy.ruleSync.begin(CompletableFuture.allOf(services.synced(), nodes.synced()));
    return proxy;
  }

  private void onServiceChange(ObjectKey service) {
    plans.markChanged(service);
    ruleSync.requestSync();
  }

  /** Sets the pod networks that this node cannot reach. */
  public void avoid(Set<Network> podNetworks) {
    if (!podNetworks.equals(unreachable)) {
      unreachable = Set.copyOf(podNetworks);
      ruleSync.requestSync();
    }
  }

  /** Requests a sync only if the node's location, or the cluster's proxy or DNS setting, has changed. */
  private void onNodeChange(Node node) {
    var cluster = ClusterNetwork.of(node);
    boolean proxySwitched = enabled.getAndSet(cluster.serviceProxy()) != cluster.serviceProxy();
    boolean dnsSwitched = servesDns.getAndSet(cluster.dns()) != cluster.dns();
    var now = Optional.of(NodeLocation.of(node));
    if (!location.getAndSet(now).equals(now) || proxySwitched || dnsSwitched) {
      ruleSync.requestSync();
    }
  }

  private final class SyncWork implements RuleSync.Work {
    private final SyncRateLimiter limit = new SyncRateLimiter();

    @Override
    public Duration pauseAfterChange(Instant now) {
      return limit.pauseAfterRound(now);
    }

    @Override
    public void apply() throws ToolFailure, InterruptedException {
      metrics.measure(this::writeChanges);
    }

    private void writeChanges() throws ToolFailure, InterruptedException {
      var here = location.get();
      if (here.isEmpty()) {
        return;
      }
      if (nodesChanged.getAndSet(false)) {
        nodeAddresses = NodeAddresses.of(nodes.lister().all(), nodeName);
        addresses.put(nodeAddresses).forEach(plans::markChanged);
      }
      boolean on = enabled.get();
      if (!proxying.equals(Optional.of(on))) {
        switchTo(on);
      }
      var avoided = unreachable;
      unreachablePods.update(avoided);
      plans.observe(new Observations(avoided, settings.disputed().addresses()));
      var change = plans.recompute(here.get());
      finish(on ? write(change) : change, on);
    }

    @Override
    public void rewrite() throws ToolFailure, InterruptedException {
      metrics.measure(this::writeAll);
    }

    private void writeAll() throws ToolFailure, InterruptedException {
      plans.retryRefused();
      reserved.findServers(addresses.serverPorts());
      writeChanges();
      backend.rewrite();
      reserved.rewrite();
      for (var flow : reserved.unredirectedFlows()) {
        conntrack.deleteEntries(flow);
      }
    }

    @Override
    public boolean isIntact() throws InterruptedException {
      return backend.isIntact() && reserved.isIntact();
    }
  }

  /**
   * With {@code --disable-kube-proxy}, only the table of {@link ReservedTraffic} stays, for DNS. Chains of iptables may
   * then be those of a real kube-proxy, so they are removed only in the mode that writes them.
   */
  private void switchTo(boolean on) throws InterruptedException {
    boolean iptables = settings.mode() == ProxySettings.Mode.IPTABLES;
    if (!on) {
      backend(false).remove();
      if (iptables) {
        backend.remove();
      }
    }
    backend = backend(iptables);
    plans.markRemoved();
    proxying = Optional.of(on);
  }

  /** Returns what was written: the change without the services whose rules the kernel refuses. */
  private PlanChange write(PlanChange change) throws ToolFailure, InterruptedException {
    try {
      backend.apply(change);
      return change;
    } catch (ToolFailure | RuntimeException failed) {
      var all = Map.copyOf(change.services());
      var changedLast = change.services().keySet().stream()
          .sorted(Comparator.comparing(key -> change.former().containsKey(key))).toList();
      RuleBisector.find(changedLast, some ->
          backend.check(change.place(), some.stream().collect(Collectors.toMap(key -> key, all::get))))
          .forEach(plans::refuse);
      // Without a culprit, another program has changed the rules, and writing all of them repairs that.
      var rest = plans.recompute(change.place());
      backend.apply(rest);
      return rest;
    }
  }

  private void finish(PlanChange change, boolean on) throws ToolFailure, InterruptedException {
    if (!ready.isDone() || change.former().containsKey(ClusterAddresses.SERVERS)) {
      reserved.findServers(addresses.serverPorts());
    }
    reserved.apply(change, nodeAddresses, on, servesDns.get());
    if (on && !ready.isDone()) {
      // An earlier agent may have used the other mode, whose rules would keep stale endpoints.
      backend(settings.mode() != ProxySettings.Mode.IPTABLES).remove();
    }
    for (var flow : !on ? List.<List<String>>of() : ready.isDone()
        ? StaleFlows.between(PlanChange.flat(change.former()), PlanChange.flat(change.next()))
        : leftoverFlows(PlanChange.flat(change.services()))) {
      conntrack.deleteEntries(flow);
    }
    if (on && change.former().containsKey(ClusterAddresses.SERVERS)) {
      departed.update(change.former().get(ClusterAddresses.SERVERS),
          change.next().getOrDefault(ClusterAddresses.SERVERS, List.of()));
    }
    if (on) {
      unreachablePods.disconnect(change);
    }
    plans.markWritten();
    ready.complete(null);
  }

  private Collection<List<String>> leftoverFlows(List<PortPlan> wanted) throws InterruptedException {
    var stale = new ArrayList<>(reserved.unredirectedFlows());
    for (var family : Family.values()) {
      if (wanted.stream().anyMatch(plan -> plan.family() == family && StaleFlows.isUdp(plan))) {
        try {
          var name = family == Family.IPV4 ? "ipv4" : "ipv6";
          stale.addAll(LeftoverFlows.deletions(tools.run("conntrack", "-L", "-f", name, "-p", "udp"), wanted,
              localAddresses()));
        } catch (IOException failed) {
          LOG.warn("Failed to list conntrack entries; UDP traffic may still go to removed endpoints: {}",
              failed.getMessage());
        }
      }
    }
    return stale;
  }

  /** Returns the node's addresses, at which node ports are served. */
  private Set<String> localAddresses() throws IOException, InterruptedException {
    return tools.readJson("ip", "-j", "addr", "show").valueStream()
        .flatMap(link -> link.path("addr_info").valueStream()).map(each -> each.path("local").asText())
        .collect(Collectors.toSet());
  }

  /** Completes when the services that existed at the start are reachable. */
  public CompletableFuture<Void> ready() {
    return ready;
  }

  /** Returns the metrics; none while the cluster uses another proxy. */
  public List<dev.keelson.serving.metrics.Family> metrics() {
    return enabled.get() ? metrics.families() : List.of();
  }

  /** Whether the rules have been written, and changes can be written too. */
  public boolean isHealthy() {
    return ready.isDone() && ruleSync.isWorking();
  }

  /** Records an event if a host port of this pod gets no traffic because the node needs the port. */
  public void checkHostPorts(Pod pod) {
    var spec = pod.spec();
    var ports = Containers.withResources(spec).stream()
        .flatMap(container -> container.ports().stream()).filter(ContainerPort::hasHostPort).toList();
    if (!ports.isEmpty() && !spec.hostNetwork()) {
      var _ = ready.thenRun(() -> ports.stream()
          .filter(port -> reserved.isReserved(Protocols.orDefault(port.protocolText()), port.hostPort()))
          .forEach(port -> reporter.warn(Pod.TYPE, pod, "HostPortReserved", "Host port " + port.hostPort()
              + " is not forwarded to the pod, because the node needs it; choose another port")));
    }
  }

  @Override
  public void close() {
    subscriptions.forEach(Runnable::run);
    ruleSync.close();
    departed.close();
  }
}
