package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.EtherSocket;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.network.firewall.Container;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.firewall.RuleSync;
import dev.keelson.agent.network.firewall.Tables;
import dev.keelson.agent.network.service.ServiceBook;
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
 * <p>The worker of the {@link RuleSync} owns the state. Other threads write only {@code balanced}, {@code peers} and
 * {@code repeatIsDue}.
 */
public final class BalancerAddresses implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BalancerAddresses.class);

  /** The period of the full resync, which also repeats the announcements for machines that missed them. */
  private static final Duration RESYNC_PERIOD = Duration.ofSeconds(30);
  /** A new address is announced again after these times: its former node may still have answered for it at first. */
  private static final List<Duration> REPEATS = List.of(Duration.ofSeconds(2), Duration.ofSeconds(8));

  private final BalancerSettings settings;
  private final ServiceBook services;
  private final TypedInformer<Node> nodes;
  private final Device device;
  private final Tables tables;
  private final Announcement.Wire wire;
  private final RuleSync rounds;
  private final AddressProbe probe;
  private final RuleReporter reporter;
  /** Addresses that the kernel has refused and that were reported. They are retried in each round. */
  private final Set<String> refused = new HashSet<>();
  private final Set<ObjectKey> balanced = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean repeatIsDue = new AtomicBoolean();
  private final List<Runnable> subscriptions = new ArrayList<>();
  private volatile Peers peers = new Peers(Set.of(), Set.of());

  /** The addresses that the device had last; empty if they are unknown, or after a failure. */
  private Optional<Set<String>> held = Optional.empty();
  private Optional<Device.Card> card = Optional.empty();

  private record Peers(Set<String> silent, Set<String> responding) {}

  private BalancerAddresses(BalancerSettings settings, ServiceBook services, TypedInformer<Node> nodes,
      Announcement.Wire wire, InstantSource clock, RuleReporter reporter) {
    this.settings = settings;
    this.services = services;
    this.nodes = nodes;
    this.wire = wire;
    this.reporter = reporter;
    this.device = new Device(settings.tools());
    this.tables = new Tables(settings.tools());
    this.rounds = new RuleSync("load balancers", new Writing(), RESYNC_PERIOD, clock, reporter);
    this.probe = new AddressProbe(settings.tools(), rounds::requestSync);
  }

  /**
   * Starts announcing.
   *
   * @param services the services; the caller closes them and {@code nodes}
   * @param current nothing is announced before it completes
   */
  public static BalancerAddresses start(BalancerSettings settings, ServiceBook services, TypedInformer<Node> nodes,
      CompletableFuture<Void> current, InstantSource clock, RuleReporter reporter) {
    return start(settings, services, nodes, current, EtherSocket::send, clock, reporter);
  }

  /** Starts with another sender of Ethernet frames. */
  public static BalancerAddresses start(BalancerSettings settings, ServiceBook services, TypedInformer<Node> nodes,
      CompletableFuture<Void> current, Announcement.Wire wire, InstantSource clock, RuleReporter reporter) {
    var started = new BalancerAddresses(settings, services, nodes, wire, clock, reporter);
    started.subscriptions.add(services.listen(started::note));
    started.subscriptions.add(nodes.listen((before, after) -> {
      if (!before.map(Shares::inputs).equals(after.map(Shares::inputs))) {
        started.rounds.requestSync();
      }
    }));
    started.rounds.requestSync();
    started.rounds.begin(CompletableFuture.allOf(current, services.synced(), nodes.synced()));
    return started;
  }

  /**
   * Sets the nodes whose pods this node cannot and can reach, which it knows even without the API. Repeats the
   * announcements when the silent nodes change, because they may have taken over addresses. Calls must not overlap.
   */
  public void follow(Set<String> silent, Set<String> responding) {
    var before = peers;
    peers = new Peers(Set.copyOf(silent), Set.copyOf(responding));
    if (!silent.equals(before.silent)) {
      repeat();
      repeatLater();
    } else if (!responding.equals(before.responding)) {
      rounds.requestSync();
    }
  }

  /** Ignores services without a load balancer IP, which are the majority and change often. */
  private void note(ObjectKey key) {
    boolean has = services.service(key).filter(service -> !Shares.addresses(service).isEmpty()).isPresent();
    boolean had = has ? !balanced.add(key) : balanced.remove(key);
    if (has || had) {
      rounds.requestSync();
    }
  }

  /** Returns the addresses to announce, each with its service. Also sets the addresses to probe. */
  private Map<String, Service> wanted() {
    var all = nodes.lister().all();
    var wanted = new TreeMap<String, Service>();
    var seen = peers;
    var unreachable =
        Shares.brokenPaths(PeerReports.unreachable(all), settings.nodeName(), seen.silent, seen.responding);
    var lost = all.stream().filter(node -> seen.silent.contains(node.name()) && !node.status().isTrue("Ready"))
        .map(Node::name).collect(Collectors.toSet());
    var alone = nodes.lister().get(ObjectKey.of(settings.nodeName()))
        .filter(_ -> seen.responding.isEmpty() && !seen.silent.isEmpty());
    var places = new HashMap<String, AddressProbe.Place>();
    for (var key : balanced) {
      services.service(key).ifPresent(service -> Shares.addresses(service).forEach(address -> {
        var slices = services.slices(key);
        var alive = new HashSet<>(Shares.isStranded(slices, lost) ? Set.of() : Shares.candidates(address, all));
        alone.filter(self -> Shares.servesAlone(self, slices)).ifPresent(self -> alive.add(self.name()));
        var line = Shares.line(address, service, slices, Shares.reaching(slices, alive, unreachable));
        int place = line.indexOf(settings.nodeName());
        if (place > 0) {
          places.put(address, new AddressProbe.Place(place, seen.silent.contains(line.getFirst())));
        }
        if (place == 0 || (place > 0 && probe.standsIn(address))) {
          wanted.put(address, service);
        }
      }));
    }
    probe.follow(places);
    return wanted;
  }

  private final class Writing implements RuleSync.Work {
    @Override
    public void apply() throws ToolFailure, InterruptedException {
      move(repeatIsDue.getAndSet(false));
    }

    @Override
    public void rewrite() throws ToolFailure, InterruptedException {
      tables.rewrite();
      move(true);
    }

    @Override
    public boolean isIntact() {
      return tables.isIntact();
    }
  }

  private void move(boolean anew) throws ToolFailure, InterruptedException {
    var owners = wanted();
    var wanted = owners.keySet();
    refused.retainAll(wanted);
    var known = probe.needsCard() && (anew || card.isEmpty()) ? findCard() : Optional.<Neighbours>empty();
    if (!anew && held.equals(Optional.of(wanted))) {
      return;
    }
    held = Optional.empty();
    try {
      var present = device.present();
      if (!wanted.isEmpty() || !present.isEmpty()) {
        guard(wanted); // before traffic for the addresses arrives
        var former = present.stream().filter(address -> !wanted.contains(address)).toList();
        for (var address : former) {
          device.remove(address);
          LOG.info("Stopped announcing load balancer IP {}", address);
        }
        var announced = new TreeMap<String, Service>();
        for (var each : owners.entrySet()) {
          if (present.contains(each.getKey()) ? anew : add(each.getKey(), each.getValue())) {
            announced.put(each.getKey(), each.getValue());
          }
        }
        if (!announced.isEmpty()) {
          announce(announced, known.isPresent() ? known : readCard());
        }
        if (card.isPresent()) {
          new HandBack(card.get(), settings.tools(), wire).announce(former, probe::holder);
        }
        if (wanted.isEmpty()) { // so that nothing is left when the load balancer is turned off
          device.delete();
          for (var family : Family.values()) {
            tables.remove(guard(family, wanted));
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

  private Optional<Neighbours> findCard() throws InterruptedException {
    try {
      return readCard();
    } catch (IOException failed) {
      LOG.warn("Failed to find the network interface for probing load balancer IPs: {}", failed.getMessage());
      return Optional.empty();
    }
  }

  private Optional<Neighbours> readCard() throws IOException, InterruptedException {
    card = device.card(settings.nodeAddress());
    var neighbours = card.isEmpty() ? Optional.<Neighbours>empty()
        : Optional.of(Neighbours.of(card.get(), Family.of(settings.nodeAddress()), settings.tools()));
    probe.use(neighbours);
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
    REPEATS.forEach(delay -> rounds.after(delay, this::repeat));
  }

  private void repeat() {
    repeatIsDue.set(true);
    rounds.requestSync();
  }

  private void announce(Map<String, Service> addresses, Optional<Neighbours> found)
      throws IOException, InterruptedException {
    var neighbours = found
        .orElseThrow(() -> new IOException("no network interface has the node's address " + settings.nodeAddress()));
    // A node that receives nothing does not learn that another holds the address, and would draw its clients away.
    boolean deaf = !neighbours.anyResponds();
    for (var each : addresses.entrySet()) {
      var address = each.getKey();
      try {
        device.answer(neighbours.card(), address);
        if (!deaf) {
          wire.send(neighbours.card().device(), Announcement.of(neighbours.card().address(), address));
        }
        refused.remove(address);
      } catch (ToolFailure failed) { // as with an IPv6 address on an interface without IPv6; the node stays Ready
        report(address, each.getValue(), failed);
      }
    }
  }

  /** Keeps the node's own programs that listen on all interfaces from being reached at these addresses. */
  private void guard(Set<String> addresses) throws ToolFailure, InterruptedException {
    for (var family : Family.values()) {
      var own = addresses.stream().filter(address -> Family.of(address) == family).toList();
      if (family == Family.IPV4 || tables.has(family) || !own.isEmpty()) { // a node may have no such addresses at all
        tables.apply(guard(family, own));
      }
    }
  }

  private static RuleSet guard(Family family, Collection<String> addresses) {
    var draft = new RuleSetBuilder("keelson-balancers", family);
    draft.container("addresses", Container.set("ADDRESS"));
    addresses.forEach(address -> draft.put("addresses", address));
    draft.baseChain("input", "filter hook input priority 0", List.of(family.ip() + " daddr @addresses meta l4proto != "
        + (family == Family.IPV4 ? "icmp" : "ipv6-icmp") + " ct status ! dnat " + draft.refusal()));
    return draft.build();
  }

  @Override
  public void close() {
    subscriptions.forEach(Runnable::run);
    rounds.close();
    probe.close();
    probe.standIns().forEach(this::giveUp);
  }

  /** Drops an address that this node stands in for: without probes, it would not notice that the owner is back. */
  private void giveUp(String address) {
    try {
      device.remove(address);
    } catch (IOException failed) {
      LOG.warn("Failed to stop announcing load balancer IP {}: {}", address, failed.getMessage());
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
