package dev.keelson.agent.network.balancer;

import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceExternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.discovery.v1.EndpointConditions;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which node announces which address. All nodes compute the same result without communicating. */
final class AddressAssignment {
  /** The Service condition for addresses from Keelson's pool. Other load balancers announce their own. */
  private static final String ANNOUNCED = "keelson.dev/Announced";

  private static final int SUCCESSORS = 2;

  private AddressAssignment() {}

  /** Returns the service's addresses that nodes must announce, in the form of {@link IpSyntax#text}. */
  static List<String> addresses(Service service) {
    boolean ours = service.status().isTrue(ANNOUNCED) && service.spec().type() == ServiceType.LOAD_BALANCER;
    return ours ? service.status().loadBalancer().ingress().stream()
        .flatMap(ingress -> IpSyntax.parse(ingress.ip()).stream()).map(IpSyntax::text).toList()
        : List.of();
  }

  /**
   * Returns the owner of an address, and then its successors. The order of any two nodes never changes, so when one
   * dies, only its addresses move, and they move to the node that has stood in.
   *
   * @param alive names of the nodes that are ready
   */
  static List<String> succession(String address, Service service, Collection<EndpointSlice> slices, Set<String> alive) {
    var eligible = service.spec().externalTrafficPolicy() == ServiceExternalTrafficPolicy.LOCAL ? endpointNodes(slices)
        : alive;
    return alive.stream().filter(eligible::contains).map(node -> Map.entry(node, weight(node, address)))
        .sorted(Map.Entry.<String, UUID>comparingByValue().reversed()).limit(1 + SUCCESSORS).map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns each node's unreachable peers, from the reports of all nodes and this node's current view. Requests need
   * both directions, so each broken path is listed for both ends. Both ends thus agree on a handover without the API,
   * and also if only one watches the other.
   */
  static Map<String, Set<String>> brokenPaths(
      Map<String, ? extends Set<String>> reports, String self, Set<String> silent, Set<String> responding) {
    var paths = new HashMap<String, Set<String>>();
    BiConsumer<String, Set<String>> add = (node, others) -> others.forEach(other -> {
      paths.computeIfAbsent(node, _ -> new HashSet<>()).add(other);
      paths.computeIfAbsent(other, _ -> new HashSet<>()).add(node);
    });
    reports.forEach(add);
    add.accept(self, silent);
    for (var node : responding) {
      paths.getOrDefault(node, new HashSet<>()).remove(self);
      paths.getOrDefault(self, new HashSet<>()).remove(node);
    }
    return paths;
  }

  /**
   * Returns the nodes that reach an endpoint over the pod network, or all if none does.
   *
   * @param unreachable the result of {@link #brokenPaths}
   */
  static Set<String> reaching(
      Collection<EndpointSlice> slices, Set<String> nodes, Map<String, Set<String>> unreachable) {
    var hosts = endpointNodes(slices);
    var reaching = new HashSet<>(nodes);
    unreachable.forEach((node, others) -> {
      if (!hosts.isEmpty() && others.containsAll(hosts)) {
        reaching.remove(node);
      }
    });
    return reaching.isEmpty() ? nodes : reaching;
  }

  /**
   * Whether the endpoints that could serve are all on lost nodes. Those may only be cut off, and announce the address
   * themselves. A node that could only refuse the clients must not draw them away.
   *
   * @param lost the nodes that are not Ready, and that this node cannot reach
   */
  static boolean isStranded(Collection<EndpointSlice> slices, Set<String> lost) {
    return lost.containsAll(endpointNodes(slices)) && !Collections.disjoint(lost, endpointNodes(slices, _ -> true));
  }

  /**
   * Whether a node that reaches no other stays a candidate although the servers have declared it lost. That news can
   * arrive through a one-way partition, and the other side may have no endpoint.
   */
  static boolean servesAlone(Node self, Collection<EndpointSlice> slices) {
    return Machines.isLost(self) && !isExcluded(self) && endpointNodes(slices).contains(self.name());
  }

  /**
   * Returns the nodes with a ready endpoint, or if there is none, with one that still responds while it terminates:
   * packets must stay on the node where they arrive, so they are sent there.
   */
  private static Set<String> endpointNodes(Collection<EndpointSlice> slices) {
    var ready = endpointNodes(slices, conditions -> conditions.ready().orElse(true));
    return ready.isEmpty() ? endpointNodes(slices, conditions -> conditions.serving().orElse(false)) : ready;
  }

  private static Set<String> endpointNodes(Collection<EndpointSlice> slices, Predicate<EndpointConditions> eligible) {
    return slices.stream().flatMap(slice -> slice.endpoints().stream())
        .filter(endpoint -> eligible.test(endpoint.conditions()))
        .map(endpoint -> endpoint.nodeName().orElse("")).collect(Collectors.toSet());
  }

  private static UUID weight(String node, String address) {
    return UUID.nameUUIDFromBytes((node + " " + address).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the ready nodes that may announce the address. Where NAT divides the cluster, these are the nodes on the
   * side whose addresses are most like it, or on the servers' side if that does not decide.
   */
  static Set<String> candidates(String address, Collection<Node> nodes) {
    var ip = InetAddress.ofLiteral(address);
    var side = nodes.stream().noneMatch(NodeIps::isBehindNat) ? Optional.<InetAddress>empty()
        : nodes.stream().max(Comparator.comparingInt((Node node) -> commonPrefixBytes(node, ip))
            .thenComparing(node -> !NodeIps.isBehindNat(node)).thenComparing(Node::name)).flatMap(NodeIps::router);
    return nodes.stream().filter(node -> isReady(node) && NodeIps.router(node).equals(side)).map(Node::name)
        .collect(Collectors.toSet());
  }

  private static int commonPrefixBytes(Node node, InetAddress address) {
    var bytes = address.getAddress();
    return NodeIps.internal(node).stream().map(InetAddress::getAddress).filter(own -> own.length == bytes.length)
        .mapToInt(own -> Arrays.mismatch(own, bytes)).max().orElse(0);
  }

  /** Returns the fields of a node on which the shares depend. */
  static List<Object> inputs(Node node) {
    return List.of(isReady(node), NodeIps.router(node), NodeIps.internal(node), PeerReports.inputs(node));
  }

  private static boolean isReady(Node node) {
    return node.status().isTrue("Ready") && !isExcluded(node);
  }

  private static boolean isExcluded(Node node) {
    return node.metadata().labels().containsKey("node.kubernetes.io/exclude-from-external-load-balancers");
  }
}
