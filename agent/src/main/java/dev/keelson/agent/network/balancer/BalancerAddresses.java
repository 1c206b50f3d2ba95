package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.EtherSocket;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.NftSet;
import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.firewall.RuleSync;
import dev.keelson.agent.network.firewall.Tables;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this node's share of the load balancers' addresses. They stay when the agent stops, so packets still
 * arrive; another node takes them over when this machine no longer responds for them, or this node is not ready.
 *
 * <p>The worker of the {@link RuleSync} owns the state. Other threads write only {@code balancerServices},
 * {@code peers} and {@code repeatIsDue}.
 */
public final class BalancerAddresses implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BalancerAddresses.class);

  /** The period of the full resync, which also repeats the announcements for machines that missed them. */
  private static final Duration RESYNC_PERIOD = Duration.ofSeconds(30);
  /** A new address is announced again after these times: its former node may still have answered for it at first. */
  private static final List<Duration> REPEATS = List.of(Duration.ofSeconds(2), Duration.ofSeconds(8));

  private final BalancerSettings settings;
  private final ServiceCache services;
  private final TypedInformer<Node> nodes;
  private final BalancerDevice device;
  private final Tables tables;
  private final Announcement.FrameSender sender;
  private final RuleSync ruleSync;
  private final AddressProbe probe;
  private final RuleReporter reporter;
  /** Addresses that the kernel has refused and that were reported. They are retried in each round. */
  private final Set<String> refused = new HashSet<>();
  private final Set<ObjectKey> balancerServices = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean repeatIsDue = new AtomicBoolean();
  private final List<Runnable> subscriptions = new ArrayList<>();
  private volatile Peers peers = new Peers(Set.of(), Set.of());

  /** The addresses that the device had last; empty if they are unknown, or after a failure. */
  private Optional<Set<String>> held = Optional.empty();
  private Optional<BalancerDevice.Nic> nic = Optional.empty();

  private record Peers(Set<String> silent, Set<String> responding) {}

  private BalancerAddresses(BalancerSettings settings, ServiceCache services, TypedInformer<Node> nodes,
      Announcement.FrameSender sender, InstantSource clock, RuleReporter reporter) {
    this.settings = settings;
    this.services = services;
    this.nodes = nodes;
    this.sender = sender;
    this.reporter = reporter;
    this.device = new BalancerDevice(settings.tools());
    this.tables = new Tables(settings.tools());
    this.ruleSync = new RuleSync("load balancers", new SyncWork(), RESYNC_PERIOD, clock, reporter);
    this.probe = new AddressProbe(settings.tools(), ruleSync::requestSync);
  }

  /**
   * Starts announcing.
   *
   * @param services the services; the caller closes them and {@code nodes}
   * @param current nothing is announced before it completes
   */
  public static BalancerAddresses start(BalancerSettings settings, ServiceCache services, TypedInformer<Node> nodes,
      CompletableFuture<Void> current, InstantSource clock, RuleReporter reporter) {
    return start(settings, services, nodes, current, EtherSocket::send, clock, reporter);
  }

  /** Starts with another sender of Ethernet frames. */
  public static BalancerAddresses start(BalancerSettings settings, ServiceCache services, TypedInformer<Node> nodes,
      CompletableFuture<Void> current, Announcement.FrameSender sender, InstantSource clock, RuleReporter reporter) {
    var started = new BalancerAddresses(settings, services, nodes, sender, clock, reporter);
    started.subscriptions.add(services.listen(started::onServiceChange));
    started.subscriptions.add(nodes.listen((before, after) -> {
      if (!before.map(AddressAssignment::inputs).equals(after.map(AddressAssignment::inputs))) {
        started.ruleSync.requestSync();
      }
    }));
    started.ruleSync.requestSync();
    started.ruleSync.begin(CompletableFuture.allOf(current, services.synced(), nodes.synced()));
    return started;
  }

  /**
   * Sets the nodes whose pods this node cannot and can reach, which it knows even without the API. Repeats the
   * announcements when the silent nodes change, because they may have taken over addresses. Calls must not overlap.
   */
  public void setPeers(Set<String> silent, Set<String> responding) {
    var before = peers;
    peers = new Peers(Set.copyOf(silent), Set.copyOf(responding));
    if (!silent.equals(before.silent)) {
      repeat();
      repeatLater();
    } else if (!responding.equals(before.responding)) {
      ruleSync.requestSync();
    }
  }

  /** Ignores services without a load balancer IP, which are the majority and change often. */
  private void onServiceChange(ObjectKey key) {
    boolean has = services.service(key).filter(service -> !AddressAssignment.addresses(service).isEmpty()).isPresent();
    boolean had = has ? !balancerServices.add(key) : balancerServices.remove(key);
    if (has || had) {
      ruleSync.requestSync();
    }
  }

  /** Returns the addresses to announce, each with its service. Also sets the addresses to probe. */
  private Map<String, Service> wanted() {
    var all = nodes.lister().all();
    var wanted = new TreeMap<String, Service>();
    var seen = peers;
    var unreachable =
        AddressAssignment.brokenPaths(PeerReports.unreachable(all), settings.nodeName(), seen.silent, seen.responding);
    var lost = all.stream().filter(node -> seen.silent.contains(node.name()) && !node.status().isTrue("Ready"))
        .map(Node::name).collect(Collectors.toSet());
    var alone = nodes.lister().get(ObjectKey.of(settings.nodeName()))
        .filter(_ -> seen.responding.isEmpty() && !seen.silent.isEmpty());
    var successions = new HashMap<String, AddressProbe.Succession>();
    for (var key : balancerServices) {
      services.service(key).ifPresent(service -> AddressAssignment.addresses(service).forEach(address -> {
        var slices = services.slices(key);
        var alive = new HashSet<>(AddressAssignment.isStranded(slices, lost) ? Set.of()
            : AddressAssignment.candidates(address, all));
        alone.filter(self -> AddressAssignment.servesAlone(self, slices)).ifPresent(self -> alive.add(self.name()));
        var succession = AddressAssignment.succession(address, service, slices,
            AddressAssignment.reaching(slices, alive, unreachable));
        int rank = succession.indexOf(settings.nodeName());
        if (rank > 0) {
          successions.put(address, new AddressProbe.Succession(rank, seen.silent.contains(succession.getFirst())));
        }
        if (rank == 0 || (rank > 0 && probe.standsIn(address))) {
          wanted.put(address, service);
        }
      }));
    }
    probe.setTargets(successions);
    return wanted;
  }

  private final class SyncWork implements RuleSync.Work {
    @Override
    public void apply() throws ToolFailure, InterruptedException {
      reconcile(repeatIsDue.getAndSet(false));
    }

    @Override
    public void rewrite() throws ToolFailure, InterruptedException {
      tables.rewrite();
      reconcile(true);
    }

    @Override
    public boolean isIntact() {
      return tables.isIntact();
    }
  }

  private void reconcile(boolean reannounce) throws ToolFailure, InterruptedException {
    var owners = wanted();
    var wanted = owners.keySet();
    refused.retainAll(wanted);
    var known = probe.needsNic() && (reannounce || nic.isEmpty()) ? findNeighbours() : Optional.<Neighbours>empty();
    if (!reannounce && held.equals(Optional.of(wanted))) {
      return;
    }
    held = Optional.empty();
    try {
      var present = device.addresses();
      if (!wanted.isEmpty() || !present.isEmpty()) {
        firewall(wanted); // before traffic for the addresses arrives
        var former = present.stream().filter(address -> !wanted.contains(address)).toList();
        for (var address : former) {
          device.remove(address);
          LOG.info("Stopped announcing load balancer IP {}", address);
        }
        var announced = new TreeMap<String, Service>();
        for (var each : owners.entrySet()) {
          if (present.contains(each.getKey()) ? reannounce : add(each.getKey(), each.getValue())) {
            announced.put(each.getKey(), each.getValue());
          }
        }
        if (!announced.isEmpty()) {
          announce(announced, known.isPresent() ? known : readNeighbours());
        }
        if (nic.isPresent()) {
          new HandBack(nic.get(), settings.tools(), sender).announce(former, probe::holder);
        }
        if (wanted.isEmpty()) { // so that nothing is left when the load balancer is turned off
          device.delete();
          for (var family : Family.values()) {
            tables.remove(firewall(family, wanted));
          }
        }
      }
      held = Optional.of(wanted);
    } catch (ToolFailure failed) {
      throw failed;
    } catch (IOException failed) {
      LOG.warn("Failed to announce load balancer IPs on the network: {}", failed.getMessage());
    }
  }

  /** Returns the MAC address that answered this node's last probe. Only tests use it. */
  Optional<String> probedHolder(String address) {
    return probe.holder(address);
  }

  private Optional<Neighbours> findNeighbours() throws InterruptedException {
    try {
      return readNeighbours();
    } catch (IOException failed) {
      LOG.warn("Failed to find the network interface for probing load balancer IPs: {}", failed.getMessage());
      return Optional.empty();
    }
  }

  private Optional<Neighbours> readNeighbours() throws IOException, InterruptedException {
    nic = device.findNic(settings.nodeAddress());
    var neighbours = nic.isEmpty() ? Optional.<Neighbours>empty()
        : Optional.of(Neighbours.of(nic.get(), Family.of(settings.nodeAddress()), settings.tools()));
    probe.setNeighbours(neighbours);
    return neighbours;
  }

  /** Returns whether the kernel accepted the address. */
  private boolean add(String address, Service service) throws InterruptedException {
    try {
      device.add(address);
      refused.remove(address);
      LOG.info("Announcing load balancer IP {}", address);
      repeatLater();
      return true;
    } catch (ToolFailure failed) {
      report(address, service, failed);
      return false;
    }
  }

  private void report(String address, Service service, ToolFailure failed) {
    if (refused.add(address)) {
      reporter.warn(Service.TYPE, service, "FailedToAnnounce",
          "Failed to announce load balancer IP " + address + ": " + failed.getMessage());
    }
  }

  private void repeatLater() {
    REPEATS.forEach(delay -> ruleSync.after(delay, this::repeat));
  }

  private void repeat() {
    repeatIsDue.set(true);
    ruleSync.requestSync();
  }

  private void announce(Map<String, Service> addresses, Optional<Neighbours> found)
      throws IOException, InterruptedException {
    var neighbours = found
        .orElseThrow(() -> new IOException("no network interface has the node's address " + settings.nodeAddress()));
    // A node that receives nothing does not learn that another holds the address, and would draw its clients away.
    boolean isolated = !neighbours.anyResponds();
    for (var each : addresses.entrySet()) {
      var address = each.getKey();
      try {
        device.addNdpProxy(neighbours.card(), address);
        if (!isolated) {
          sender.send(neighbours.card().device(), Announcement.of(neighbours.card().address(), address));
        }
        refused.remove(address);
      } catch (ToolFailure failed) { // as with an IPv6 address on an interface without IPv6; the node stays Ready
        report(address, each.getValue(), failed);
      }
    }
  }

  /** Keeps the node's own programs that listen on all interfaces from being reached at these addresses. */
  private void firewall(Set<String> addresses) throws ToolFailure, InterruptedException {
    for (var family : Family.values()) {
      var own = addresses.stream().filter(address -> Family.of(address) == family).toList();
      if (family == Family.IPV4 || tables.has(family) || !own.isEmpty()) { // a node may have no such addresses at all
        tables.apply(firewall(family, own));
      }
    }
  }

  private static RuleSet firewall(Family family, Collection<String> addresses) {
    var draft = new RuleSetBuilder("keelson-balancers", family);
    draft.container("addresses", NftSet.set("ADDRESS"));
    addresses.forEach(address -> draft.put("addresses", address));
    draft.baseChain("input", "filter hook input priority 0", List.of(family.ip() + " daddr @addresses meta l4proto != "
        + (family == Family.IPV4 ? "icmp" : "ipv6-icmp") + " ct status ! dnat " + draft.rejectVerdict()));
    return draft.build();
  }

  @Override
  public void close() {
    subscriptions.forEach(Runnable::run);
    ruleSync.close();
    probe.close();
    probe.standIns().forEach(this::release);
  }

  /** Drops an address that this node stands in for: without probes, it would not notice that the owner is back. */
  private void release(String address) {
    try {
      device.remove(address);
    } catch (IOException failed) {
      LOG.warn("Failed to stop announcing load balancer IP {}: {}", address, failed.getMessage());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
