package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.address.Protocols;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.object.SliceLabels;
import dev.keelson.orchestrator.types.core.v1.LoadBalancerIngress;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceAffinity;
import dev.keelson.orchestrator.types.core.v1.ServiceExternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServiceInternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.discovery.v1.AddressType;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Computes the plans of a service from its object and its endpoint slices, for one node. */
public final class Planner {
  /** The label of services that another proxy handles. */
  private static final String OTHER_PROXY = "service.kubernetes.io/service-proxy-name";

  private static final int AFFINITY_SECONDS = 10_800;
  private static final int PORT_MAX = 65_535;
  /** The older form of {@code loadBalancerSourceRanges}, which counts if the field is empty. */
  private static final String SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges";
  /**
   * The rules of a service grow with the product of its ports, addresses and endpoints, so a small object could use up
   * the memory of every agent. The kernel needs a few seconds for this many.
   */
  private static final long RULES_MAX = 200_000;
  /** An endpoint with session affinity has its own set, and the time to add a set grows with their number. */
  private static final int RULES_PER_AFFINITY = 100;

  private Planner() {}

  /**
   * Returns one plan for each port and IP family; none for a service without a cluster IP.
   *
   * @param slices all slices of the service
   * @throws IllegalArgumentException if the service needs too many rules
   */
  public static List<PortPlan> plan(
      Service service, Collection<EndpointSlice> slices, NodeLocation nodeLocation, Observations observed) {
    var spec = service.spec();
    var address = spec.clusterIP();
    if (address.isEmpty() || address.equals("None") || spec.type() == ServiceType.EXTERNAL_NAME
        || service.metadata().labels().containsKey(OTHER_PROXY)) {
      return List.of();
    }
    var policies = Map.of(Family.IPV4, policy(service, Family.IPV4), Family.IPV6, policy(service, Family.IPV6));
    long rules = 0;
    var plans = new ArrayList<PortPlan>();
    for (var port : spec.ports()) {
      var name = name(service, port);
      for (var family : Family.values()) {
        var portAddresses = portAddresses(service, port, family);
        if (!portAddresses.cluster().isEmpty()) {
          var candidates = EndpointSelection.corrected(
              candidates(slices, name, family, nodeLocation, observed.readyHere()), observed.unreachable());
          var policy = Objects.requireNonNull(policies.get(family));
          rules += rules(portAddresses, policy, candidates.size());
          if (rules > RULES_MAX) {
            throw new IllegalArgumentException("it needs more than " + RULES_MAX
                + " rules; reduce its ports, external IPs, source ranges or endpoints");
          }
          plans.add(new PortPlan(name, family, portAddresses, policy,
              EndpointSelection.clusterWide(candidates, nodeLocation), EndpointSelection.local(candidates),
              EndpointSelection.serving(candidates)));
        }
      }
    }
    return plans;
  }

  /** Estimates the number of rules, for either backend. */
  private static long rules(PortAddresses addresses, Policy policy, int endpoints) {
    long destinations = 1L + addresses.external().size() + addresses.balancer().size();
    return destinations * (1 + endpoints) + policy.sourceRanges().map(List::size).orElse(0)
        + (policy.affinitySeconds() > 0 ? (long) endpoints * RULES_PER_AFFINITY : 0);
  }

  private static PortName name(Service service, ServicePort port) {
    return new PortName(service.namespace(), service.name(), port.name(), Protocols.lowerCase(port.protocolText()));
  }

  private static PortAddresses portAddresses(Service service, ServicePort port, Family family) {
    var spec = service.spec();
    var cluster = spec.clusterIPs().isEmpty() ? Stream.of(spec.clusterIP()) : spec.clusterIPs().stream();
    // A load balancer with ipMode Proxy rewrites the destination, so its packets arrive at node ports.
    var ingresses = service.status().loadBalancer().ingress().stream()
        .filter(ingress -> !ingress.ipMode().orElse("VIP").equals("Proxy"))
        .map(LoadBalancerIngress::ip);
    var balancer = addresses(ingresses, family);
    // As an external IP, the load balancer's address would bypass the source ranges.
    var external = addresses(spec.externalIPs().stream(), family).stream()
        .filter(address -> !balancer.contains(address)).toList();
    return new PortAddresses(port.port(), addresses(cluster, family), external, balancer, port.nodePort());
  }

  private static Policy policy(Service service, Family family) {
    var spec = service.spec();
    boolean sticky = spec.sessionAffinity() == ServiceAffinity.CLIENT_IP;
    int seconds = spec.sessionAffinityConfig().clientIP().timeoutSeconds().orElse(AFFINITY_SECONDS);
    return new Policy(sticky ? seconds : 0, spec.internalTrafficPolicy() == ServiceInternalTrafficPolicy.LOCAL,
        spec.externalTrafficPolicy() == ServiceExternalTrafficPolicy.LOCAL, sourceRanges(service, family));
  }

  /** A service whose ranges are all invalid or of the other family admits nobody. */
  private static Optional<List<Network>> sourceRanges(Service service, Family family) {
    var field = service.spec().loadBalancerSourceRanges();
    var annotation = service.annotation(SOURCE_RANGES);
    if (field.isEmpty() && annotation.isBlank()) {
      return Optional.empty();
    }
    return Optional.of(Network.withoutOverlaps((field.isEmpty() ? Stream.of(annotation.split(",")) : field.stream())
        .flatMap(text -> Network.parse(text).stream()).filter(range -> range.family() == family).toList()));
  }

  private static List<Candidate> candidates(Collection<EndpointSlice> slices, PortName name, Family family,
      NodeLocation nodeLocation, Set<PodAddress> readyHere) {
    var candidates = new ArrayList<Candidate>();
    for (var slice : slices) {
      if (slice.addressType() != (family == Family.IPV4 ? AddressType.IPV4 : AddressType.IPV6)) {
        continue;
      }
      // In other slices, readiness is their author's decision, and not the pod's.
      var ready = slice.label(SliceLabels.MANAGED_BY).equals(SliceLabels.CONTROLLER) ? readyHere : Set.<PodAddress>of();
      for (var port : slice.ports()) {
        int number = port.port().orElse(0); // The API does not check the range of a slice's port.
        if (port.name().orElse("").equals(name.port()) && number > 0 && number <= PORT_MAX
            && Protocols.orDefault(port.protocolText()).equalsIgnoreCase(name.protocol())) {
          slice.endpoints().forEach(endpoint ->
              Candidate.of(endpoint, number, family, nodeLocation, ready).ifPresent(candidates::add));
        }
      }
    }
    return candidates;
  }

  /** Normalizes addresses, because the kernel rejects all rules if two services spell one address differently. */
  private static List<String> addresses(Stream<String> texts, Family family) {
    return texts.map(IpSyntax::parse).flatMap(Optional::stream).filter(address -> Family.of(address) == family)
        .map(InetAddress::getHostAddress).distinct().toList();
  }
}
