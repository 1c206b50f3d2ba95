package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.orchestrator.object.ClusterNetwork.Mode;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the path to the pods of each other node, and writes its route and VXLAN device. The worker of
 * {@link PodNetwork} owns all fields; {@link #checkPath} is for any thread.
 */
final class Routing implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Routing.class);

  private final Tools tools;
  private final PathProbe probe;
  private final ProbeRoutes probeRoutes;
  /** Whether a device or route was written since the probe's routes, which may have been lost along with it. */
  private boolean repaired;
  private String probeFailure = "";
  private volatile Set<String> routed = Set.of();

  /** The kernel's routes and the desired ones, by pod network. */
  record Plan(Topology topology, Map<String, NextHop> present, Map<String, NextHop> wanted) {
    /** Matches the node addresses to which packets with a pod's source address may be sent unchanged. */
    Predicate<String> direct() {
      var hops = Set.copyOf(wanted.values());
      return address -> topology.self().addresses().contains(address)
          || (topology.isOnLink(address) && switch (topology.mode()) {
            case AUTO -> !hops.contains(new NextHop(address, true));
            case DIRECT -> true;
            case VXLAN, WIREGUARD, NONE -> false;
          });
    }

    boolean tunnels(Underlay underlay) {
      return topology.mode() == Mode.VXLAN || wanted.values().stream()
          .anyMatch(hop -> hop.tunnelled() && Peer.sameFamily(hop.gateway(), underlay.address()));
    }

    /** Returns the MTU of the path to any other pod; empty if it is unknown. */
    Optional<Integer> mtu() {
      return topology.mode() == Mode.WIREGUARD ? Optional.of(WireGuard.mtu(topology)) : topology.underlays().stream()
          .map(underlay -> tunnels(underlay) ? Tunnel.mtu(underlay) : underlay.mtu()).min(Comparator.naturalOrder())
          .map(topology::capMtu).or(() -> topology.mtuMax().stream().boxed().findFirst());
    }
  }

  /** @param changed runs when the probe has a new result; it must not block */
  Routing(Tools tools, Runnable changed) {
    this.tools = tools;
    this.probe = new PathProbe(tools, changed);
    this.probeRoutes = new ProbeRoutes(tools);
  }

  @SuppressWarnings("IfChainToSwitch") // older than this check
  Plan plan(Topology topology) throws IOException, InterruptedException {
    var present = new TreeMap<>(routes("-4"));
    present.putAll(routes("-6"));
    var mode = topology.mode();
    var wanted = Routes.wanted(topology.peers(), topology.self().name(),
        address -> mode == Mode.DIRECT || (mode == Mode.AUTO && topology.isOnLink(address)));
    if (mode == Mode.AUTO) {
      wanted.replaceAll((network, hop) -> hop.tunnelled() ? hop : probedHop(network, hop.gateway(), present));
    } else if (mode == Mode.WIREGUARD) {
      wanted.clear();
      topology.others().forEach(peer -> peer.podNetworks().forEach(network -> wanted.put(network, NextHop.ENCRYPTED)));
    } else if (mode == Mode.NONE) {
      wanted.clear();
    }
    routed = Set.copyOf(wanted.keySet());
    return new Plan(topology, present, wanted);
  }

  /** Until the probe has a result, a tunnel stays and a new route is direct, so traffic never waits for the probe. */
  private NextHop probedHop(String network, String gateway, Map<String, NextHop> present) {
    var tunnel = new NextHop(gateway, true);
    boolean wasTunnelled = tunnel.asInKernel().equals(present.get(network));
    boolean isTunnelled = probe.pathTo(network).map(path -> path == PathProbe.Path.TUNNEL).orElse(wasTunnelled);
    if (isTunnelled != wasTunnelled) {
      LOG.info(isTunnelled ? "Direct routes to the pods {} do not work; using VXLAN"
          : "Using a direct route to the pods {}", network);
    }
    return new NextHop(gateway, isTunnelled);
  }

  private Map<String, NextHop> routes(String family) throws IOException, InterruptedException {
    return Routes.present(tools.readJson("ip", "-j", family, "route", "show", "proto", Routes.PROTOCOL));
  }

  /** Probes the paths to this network again, and returns false if its route is missing. Thread-safe. */
  boolean checkPath(String network) throws IOException, InterruptedException {
    probe.probeNow(network);
    return !routed.contains(network) || !tools.readJson(
        "ip", "-j", Peer.isIpv6(network) ? "-6" : "-4", "route", "show", "proto", Routes.PROTOCOL, network).isEmpty();
  }

  /** Writes the routes, and returns the error for each network that has none. Others are not affected. */
  Map<String, String> apply(Plan plan) throws IOException, InterruptedException {
    var failures = new HashMap<String, String>();
    var present = new TreeMap<>(plan.present());
    for (var underlay : plan.topology().underlays()) {
      try {
        if ((plan.tunnels(underlay) || isProbed(plan, underlay)) && createTunnel(plan.topology(), underlay)) {
          present.values().removeIf(hop -> hop.tunnelled() && Peer.sameFamily(hop.gateway(), underlay.address()));
        }
      } catch (ToolFailure failed) {
        plan.wanted().forEach((network, hop) -> {
          if (hop.tunnelled() && Peer.sameFamily(hop.gateway(), underlay.address())) {
            failures.put(network, String.valueOf(failed.getMessage()));
          }
        });
      }
    }
    for (var step : Routes.steps(present, plan.wanted())) {
      repaired = true;
      try {
        for (var command : step) {
          tools.run(command.toArray(String[]::new));
        }
      } catch (ToolFailure failed) {
        var hint = plan.topology().mode() == Mode.DIRECT ? " (--pod-network=direct needs all nodes in one subnet)" : "";
        Routes.network(step).filter(plan.wanted()::containsKey).ifPresentOrElse(
            network -> failures.putIfAbsent(network, failed.getMessage() + hint),
            () -> LOG.warn("Failed to remove a route: {}", failed.getMessage()));
      }
    }
    removeUnusedDevices(plan.topology());
    return failures;
  }

  private static boolean isProbed(Plan plan, Underlay underlay) {
    return probedGateways(plan).values().stream().anyMatch(gateway -> Peer.sameFamily(gateway, underlay.address()));
  }

  /** Returns the addresses of the nodes in this node's subnet, by pod network. */
  private static Map<String, String> probedGateways(Plan plan) {
    var topology = plan.topology();
    var gateways = new TreeMap<String, String>();
    plan.wanted().forEach((network, hop) -> {
      if (topology.mode() == Mode.AUTO && topology.ownNetwork(network).isPresent()
          && topology.underlays().stream().anyMatch(underlay ->
              Peer.sameFamily(underlay.address(), network) && underlay.reaches(hop.gateway()))) {
        gateways.put(network, hop.gateway());
      }
    });
    return gateways;
  }

  /** Creates this node's end of the tunnel unless it is correct, and returns whether it did. Old routes are lost. */
  private boolean createTunnel(Topology topology, Underlay underlay) throws ToolFailure, InterruptedException {
    var own = topology.ownNetwork(underlay.address());
    if (own.isEmpty() || Tunnel.isConfigured(topology.links(), underlay)) {
      return false;
    }
    repaired = true;
    var device = Tunnel.device(underlay.address());
    if (topology.link(device).isPresent()) {
      tools.run("ip", "link", "del", device);
    }
    for (var command : Tunnel.createCommands(underlay, own.get())) {
      tools.run(command.toArray(String[]::new));
    }
    return true;
  }

  private void removeUnusedDevices(Topology topology) throws ToolFailure, InterruptedException {
    for (var device : topology.links().findValuesAsText("ifname")) {
      if (Tunnel.isTunnelDevice(device) ? topology.mode() != Mode.AUTO && topology.mode() != Mode.VXLAN
          : device.equals(WireGuard.DEVICE) && topology.mode() != Mode.WIREGUARD) {
        tools.run("ip", "link", "del", device);
      }
    }
  }

  /** Starts or stops probing. Where the probe cannot run, as on a kernel without VXLAN, routes stay as they are. */
  void probe(Plan plan, Set<String> unrouted) throws InterruptedException {
    var gateways = probedGateways(plan);
    gateways.keySet().removeAll(unrouted);
    var ownByPeer = new HashMap<String, String>();
    gateways.keySet().forEach(peer -> plan.topology().ownNetwork(peer).ifPresent(own -> ownByPeer.put(peer, own)));
    try {
      probeRoutes.apply(gateways, repaired);
      repaired = false;
      probe.setPeers(ownByPeer);
      probeFailure = "";
    } catch (IOException failed) {
      if (!failed.toString().equals(probeFailure)) {
        LOG.warn("Failed to probe whether direct routes to other nodes work: {}", failed.getMessage());
      }
      probeFailure = failed.toString();
    }
  }

  @Override
  public void close() {
    probe.close();
  }
}
