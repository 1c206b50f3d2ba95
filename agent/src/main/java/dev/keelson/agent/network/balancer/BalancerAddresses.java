package dev.keelson.agent.network.balancer;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.linux.EtherSocket;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.agent.network.firewall.RuleSync;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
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
  private final HeldAddresses held;
  private final Announcement.FrameSender sender;
  private final RuleSync ruleSync;
  private final AddressProbe probe;
  private final KnownNeighbours neighbours;
  private final RuleReporter reporter;
  /** Addresses that the kernel has refused and that were reported. They are retried in each resync. */
  private final Set<String> refused = new HashSet<>();
  private final Set<ObjectKey> balancerServices = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean repeatIsDue = new AtomicBoolean();
  private final List<Runnable> subscriptions = new ArrayList<>();
  private volatile Peers peers = new Peers(Set.of(), Set.of());

  /**
   * @param owned the addresses to announce, each with its service
   * @param standby the addresses that this node may have to take over
   */
  private record Assignment(Map<String, Service> owned, Map<String, AddressProbe.Succession> standby) {}

  private record Peers(Set<String> silent, Set<String> responding) {}

  private BalancerAddresses(BalancerSettings settings, ServiceCache services, TypedInformer<Node> nodes,
      Announcement.FrameSender sender, InstantSource clock, RuleReporter reporter) {
    this.settings = settings;
    this.services = services;
    this.nodes = nodes;
    this.sender = sender;
    this.reporter = reporter;
    this.device = new BalancerDevice(settings.tools());
    this.held = new HeldAddresses(settings.tools());
    this.ruleSync = new RuleSync("load balancers", new SyncWork(), RESYNC_PERIOD, clock, reporter);
    this.probe = new AddressProbe(settings.tools(), ruleSync::requestSync);
    this.neighbours = new KnownNeighbours(settings, probe::setNeighbours);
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

  private Assignment assignment() {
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
    return new Assignment(wanted, successions);
  }

  private final class SyncWork implements RuleSync.Work {
    @Override
    public void apply() throws IOException, InterruptedException {
      reconcile(repeatIsDue.getAndSet(false));
    }

    @Override
    public void rewrite() throws IOException, InterruptedException {
      held.rewriteFirewall();
      held.recheck();
      neighbours.expire();
      reconcile(true);
    }

    @Override
    public boolean isIntact() {
      return held.isIntact();
    }
  }

  private void reconcile(boolean reannounce) throws IOException, InterruptedException {
    var assignment = assignment();
    var owned = assignment.owned;
    probe.setTargets(assignment.standby);
    refused.retainAll(owned.keySet());
    var change = held.update(owned.keySet(), assignment.standby.keySet());
    change.removed().forEach(address -> LOG.info("Stopped announcing load balancer IP {}", address));
    change.added().forEach(address -> LOG.info("Announcing load balancer IP {}", address));
    change.refused().forEach((address, failed) -> report(address, requireNonNull(owned.get(address)), failed));
    if (!change.added().isEmpty()) {
      repeatLater();
    }
    var due = reannounce ? held.addresses() : change.added();
    try {
      if (!due.isEmpty()) {
        announce(due, owned);
      } else if (!assignment.standby.isEmpty() && (reannounce || neighbours.card().isEmpty())) {
        neighbours.refresh(); // for the probe
      }
      if (neighbours.card().isPresent()) {
        new HandBack(neighbours.card().get(), settings.tools(), sender).announce(change.removed(), probe::holder);
      }
    } catch (ToolFailure failed) {
      repeatIsDue.set(true); // for the retry, which finds nothing else to do
      throw failed;
    } catch (IOException failed) {
      LOG.warn("Failed to announce or probe load balancer IPs on the network: {}", failed.getMessage());
    }
  }

  /** Returns the MAC address that answered this node's last probe. Only tests use it. */
  Optional<String> probedHolder(String address) {
    return probe.holder(address);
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

  private void announce(List<String> addresses, Map<String, Service> owned) throws IOException, InterruptedException {
    // A node that receives nothing does not learn that another holds the address, and would draw its clients away.
    boolean isolated = !neighbours.anyResponds();
    var card = neighbours.card()
        .orElseThrow(() -> new IOException("no network interface has the node's address " + settings.nodeAddress()));
    var usable = addresses;
    var ipv6 = addresses.stream().filter(IpSyntax::isV6).toList();
    try {
      device.addNdpProxies(card, ipv6);
    } catch (ToolFailure failed) { // as on an interface without IPv6; the node stays Ready
      ipv6.forEach(address -> report(address, requireNonNull(owned.get(address)), failed));
      usable = addresses.stream().filter(address -> !IpSyntax.isV6(address)).toList();
    }
    usable.forEach(refused::remove);
    if (!isolated) {
      for (var address : usable) {
        sender.send(card.device(), Announcement.of(card.address(), address));
      }
    }
  }

  @Override
  public void close() {
    subscriptions.forEach(Runnable::run);
    ruleSync.close();
    probe.close();
    release(probe.standIns());
  }

  /** Drops the addresses that this node stands in for: without probes, it would not notice that an owner is back. */
  private void release(List<String> addresses) {
    try {
      device.remove(addresses);
    } catch (IOException failed) {
      LOG.warn("Failed to stop announcing load balancer IPs {}: {}", addresses, failed.getMessage());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
