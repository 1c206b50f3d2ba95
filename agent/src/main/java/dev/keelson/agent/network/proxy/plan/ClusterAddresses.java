package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.address.PodRanges;
import dev.keelson.agent.network.address.Protocols;
import dev.keelson.orchestrator.object.KubeletNodes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.LoadBalancerIngress;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which external and load balancer addresses a service may use. Users choose them freely, so they must not
 * capture the traffic of other services, of pods, or of the cluster's own programs. Only the proxy's worker uses it.
 */
public final class ClusterAddresses {
  /** The service of the API servers. */
  public static final ObjectKey SERVERS = new ObjectKey("default", "kubernetes");
  /** The Service that claims the DNS address for nodes without an agent. That claim causes no warning. */
  private static final ObjectKey NODE_DNS = new ObjectKey("kube-system", KubeletNodes.DNS_SERVICE);

  private final Optional<InetAddress> dns;
  private final ServiceIndex<InetAddress> clusterIps = new ServiceIndex<>();
  private final ServiceIndex<InetAddress> balancerIps = new ServiceIndex<>();
  private final ServiceIndex<Port> nodePorts = new ServiceIndex<>();
  private final ServiceIndex<Destination> externalClaims = new ServiceIndex<>();
  private final ServiceIndex<Destination> balancerClaims = new ServiceIndex<>();
  /** Both kinds of claims by address and by port, to find the services that a change affects. */
  private final ServiceIndex<InetAddress> claimedAddresses = new ServiceIndex<>();
  private final ServiceIndex<Port> claimedPorts = new ServiceIndex<>();
  /** The creation times of the services with claims. */
  private final Map<ObjectKey, String> created = new HashMap<>();
  private NodeAddresses nodes = NodeAddresses.NONE;
  /**
   * The addresses of the API servers. A service with such an address would cut off all agents from the API, so they
   * would not even notice its deletion.
   */
  private Set<InetSocketAddress> servers = Set.of();

  private record Port(String protocol, int number) {}

  private record Destination(InetAddress address, Port port) {
    static Destination of(PortPlan plan, String address) {
      return new Destination(InetAddress.ofLiteral(address), new Port(plan.name().protocol(), plan.addresses().port()));
    }
  }

  /** @param dns the address of the cluster's DNS, which need not be that of a service */
  public ClusterAddresses(Optional<InetAddress> dns) {
    this.dns = dns;
  }

  /** Sets the nodes' addresses, and returns the services whose permitted addresses may have changed. */
  public Set<ObjectKey> put(NodeAddresses now) {
    nodes = now;
    return Set.copyOf(claimedAddresses.all());
  }

  /**
   * Records a service's addresses. Must also be called for services that this proxy does not handle, such as the
   * cluster's DNS.
   *
   * @param service absent after its deletion
   * @param plans its plans, with all addresses that the service claims
   * @return services whose permitted addresses may have changed
   */
  public Set<ObjectKey> put(ObjectKey key, Service service, List<PortPlan> plans) {
    var spec = service.spec();
    var changed = new HashSet<>(clusterIps.put(key,
        parsed(Stream.concat(Stream.of(spec.clusterIP()), spec.clusterIPs().stream()))));
    changed.addAll(balancerIps.put(key,
        parsed(service.status().loadBalancer().ingress().stream().map(LoadBalancerIngress::ip))));
    changed.addAll(claim(key, service.metadata().creationTimestampText(), plans));
    var affected = new HashSet<ObjectKey>();
    changed.forEach(address -> affected.addAll(claimedAddresses.of(address)));
    nodePorts.put(key, nodePorts(spec)).forEach(port -> affected.addAll(claimedPorts.of(port)));
    if (key.equals(SERVERS)) {
      servers = plans.stream().flatMap(plan -> plan.everywhere().stream())
          .map(each -> new InetSocketAddress(InetAddress.ofLiteral(each.address()), each.port()))
          .collect(Collectors.toSet());
      affected.addAll(claimedAddresses.all());
    }
    return affected;
  }

  /** Returns the addresses at which the winner of a port may have changed. */
  private Set<InetAddress> claim(ObjectKey key, String creation, List<PortPlan> plans) {
    var external = destinations(plans, PortAddresses::external);
    var balancer = destinations(plans, PortAddresses::balancer);
    var all = Stream.concat(external.stream(), balancer.stream()).toList();
    claimedAddresses.put(key, all.stream().map(Destination::address).collect(Collectors.toSet()));
    claimedPorts.put(key, all.stream().map(Destination::port).collect(Collectors.toSet()));
    var changed = new HashSet<>(externalClaims.put(key, external));
    changed.addAll(balancerClaims.put(key, balancer));
    if (!creation.equals(all.isEmpty() ? created.remove(key) : created.put(key, creation))) {
      changed.addAll(all);
    }
    return changed.stream().map(Destination::address).collect(Collectors.toSet());
  }

  private static Set<Destination> destinations(List<PortPlan> plans, Function<PortAddresses, List<String>> kind) {
    return plans.stream()
        .flatMap(plan -> kind.apply(plan.addresses()).stream().map(address -> Destination.of(plan, address)))
        .collect(Collectors.toSet());
  }

  private static Set<Port> nodePorts(ServiceSpec spec) {
    var ports = spec.ports().stream().map(port -> new Port(Protocols.lowerCase(port.protocolText()), port.nodePort()));
    return Stream.concat(ports, Stream.of(new Port("tcp", spec.healthCheckNodePort())))
        .filter(port -> port.number() != 0).collect(Collectors.toSet());
  }

  private static Set<InetAddress> parsed(Stream<String> addresses) {
    return addresses.flatMap(address -> IpSyntax.parse(address).stream()).collect(Collectors.toSet());
  }

  public Set<Integer> serverPorts() {
    return servers.stream().map(InetSocketAddress::getPort).collect(Collectors.toSet());
  }

  /**
   * Returns the plans of a service without the addresses that it may not use.
   *
   * @param ignored receives a message for each omitted address
   */
  public List<PortPlan> permitted(ObjectKey key, List<PortPlan> plans, Consumer<String> ignored) {
    return plans.stream().map(plan -> {
      var all = plan.addresses();
      return all.external().isEmpty() && all.balancer().isEmpty() ? plan : plan.with(new PortAddresses(
          all.port(), all.cluster(), permitted(key, plan, true, ignored), permitted(key, plan, false, ignored),
          all.nodePort()));
    }).toList();
  }

  private List<String> permitted(ObjectKey key, PortPlan plan, boolean external, Consumer<String> ignored) {
    var permitted = new ArrayList<String>();
    for (var address : external ? plan.addresses().external() : plan.addresses().balancer()) {
      var destination = Destination.of(plan, address);
      if (key.equals(NODE_DNS) && dns.equals(Optional.of(destination.address()))) {
        continue;
      }
      clusterConflict(key, destination).or(() -> serviceConflict(key, destination, external)).ifPresentOrElse(
          owner -> ignored.accept("%s %s is ignored for port %d/%s: it is %s".formatted(
              external ? "External IP" : "Load balancer IP", IpSyntax.text(destination.address()),
              destination.port().number(), destination.port().protocol().toUpperCase(Locale.ROOT), owner)),
          () -> permitted.add(address));
    }
    return permitted;
  }

  private Optional<String> clusterConflict(ObjectKey key, Destination destination) {
    var address = destination.address();
    var port = destination.port();
    if (!clusterIps.of(address).isEmpty() || dns.equals(Optional.of(address))) {
      return Optional.of("a cluster IP");
    }
    if (PodRanges.isSpecial(Network.of(address))) {
      return Optional.of("a loopback, link-local or multicast address");
    }
    if (nodes.pods().isPodAddress(address)) {
      return Optional.of("in the pod CIDR of a node");
    }
    boolean isServer = servers.stream().anyMatch(server -> server.getAddress().equals(address));
    if (!isServer && !nodes.isNode(address)) {
      return Optional.empty();
    }
    if (SystemPorts.contains(port.protocol(), port.number()) || serverPorts().contains(port.number())
        || nodes.agentPorts().getOrDefault(address, Set.of()).contains(port.number())) {
      return Optional.of("the address of a node, which needs this port");
    }
    return hasOther(nodePorts.of(port), key)
        ? Optional.of("the address of a node, and another Service has this node port") : Optional.empty();
  }

  /** Describes a conflict with another service, without naming it: its namespace may be another tenant's. */
  private Optional<String> serviceConflict(ObjectKey key, Destination destination, boolean external) {
    var balanced = balancerIps.of(destination.address());
    // Some load balancers publish the addresses of the nodes, whose other ports remain free.
    boolean wholeAddress = !balanced.isEmpty() && !balanced.contains(key) && !nodes.isNode(destination.address());
    if (external && (wholeAddress || hasOther(balancerClaims.of(destination), key))) {
      return Optional.of("the load balancer IP of another Service");
    }
    Comparator<ObjectKey> byAge = Comparator.comparing(each -> created.getOrDefault(each, ""));
    return (external ? externalClaims : balancerClaims).of(destination).stream()
        .min(byAge.thenComparing(Comparator.naturalOrder())).filter(oldest -> !oldest.equals(key))
        .map(_ -> "used by an older Service");
  }

  private static boolean hasOther(Set<ObjectKey> services, ObjectKey key) {
    return services.stream().anyMatch(other -> !other.equals(key));
  }
}
