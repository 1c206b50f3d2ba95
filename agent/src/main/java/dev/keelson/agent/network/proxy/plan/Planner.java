package dev.keelson.agent.network.proxy.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
   * One plan for each port and family of addresses; none for what has no address of its own.
   *
   * @param slices all of the service
   * @throws IllegalArgumentException if the service needs too many rules
   */
  public static List<PortPlan> plan(JsonNode service, Collection<? extends JsonNode> slices,
      NodeLocation nodeLocation) {
    var spec = service.path("spec");
    var address = spec.path("clusterIP").asText("");
    if (address.isEmpty() || address.equals("None") || spec.path("type").asText("").equals("ExternalName")
        || service.path("metadata").path("labels").has(OTHER_PROXY)) {
      return List.of();
    }
    var policies = Map.of(Family.IPV4, policy(service, Family.IPV4), Family.IPV6, policy(service, Family.IPV6));
    long rules = 0;
    var plans = new ArrayList<PortPlan>();
    for (var port : spec.path("ports")) {
      var name = name(service, port);
      for (var family : Family.values()) {
        var portAddresses = portAddresses(service, port, family);
        if (!portAddresses.cluster().isEmpty()) {
          var candidates = candidates(slices, name, family, nodeLocation);
          var policy = Objects.requireNonNull(policies.get(family));
          rules += rules(portAddresses, policy, candidates.size());
          if (rules > RULES_MAX) {
            throw new IllegalArgumentException("it needs more than " + RULES_MAX
                + " rules; reduce its ports, external IPs, source ranges or endpoints");
          }
          plans.add(new PortPlan(name, family, portAddresses, policy,
              Choice.everywhere(candidates, nodeLocation), Choice.here(candidates),
              Choice.answering(candidates)));
        }
      }
    }
    return plans;
  }

  /** An estimate that holds for both backends. */
  private static long rules(PortAddresses addresses, Policy policy, int endpoints) {
    long destinations = 1L + addresses.external().size() + addresses.balancer().size();
    return destinations * (1 + endpoints) + policy.sourceRanges().map(List::size).orElse(0)
        + (policy.affinitySeconds() > 0 ? (long) endpoints * RULES_PER_AFFINITY : 0);
  }

  private static PortName name(JsonNode service, JsonNode port) {
    return new PortName(Metadata.namespace(service), Metadata.name(service),
        port.path("name").asText(""), port.path("protocol").asText("TCP").toLowerCase(Locale.ROOT));
  }

  private static PortAddresses portAddresses(JsonNode service, JsonNode port, Family family) {
    var spec = service.path("spec");
    var cluster = spec.path("clusterIPs").isEmpty()
        ? Stream.of(spec.path("clusterIP").asText()) : texts(spec.path("clusterIPs"));
    // A balancer with the mode Proxy has changed the address already: its packets come to node ports.
    var ingresses = service.path("status").path("loadBalancer").path("ingress").valueStream()
        .filter(ingress -> !ingress.path("ipMode").asText("VIP").equals("Proxy"))
        .map(ingress -> ingress.path("ip").asText(""));
    var balancer = addresses(ingresses, family);
    // As an external address, the balancer's own would bypass the source ranges.
    var external = addresses(texts(spec.path("externalIPs")), family).stream()
        .filter(address -> !balancer.contains(address)).toList();
    return new PortAddresses(port.path("port").asInt(), addresses(cluster, family), external, balancer,
        port.path("nodePort").asInt(0));
  }

  private static Policy policy(JsonNode service, Family family) {
    var spec = service.path("spec");
    boolean sticky = spec.path("sessionAffinity").asText("").equals("ClientIP");
    int seconds = spec.path("sessionAffinityConfig").path("clientIP").path("timeoutSeconds").asInt(AFFINITY_SECONDS);
    return new Policy(sticky ? seconds : 0, spec.path("internalTrafficPolicy").asText("").equals("Local"),
        spec.path("externalTrafficPolicy").asText("").equals("Local"), sourceRanges(service, family));
  }

  /** A service whose ranges are all invalid or of the other family admits nobody. */
  private static Optional<List<Network>> sourceRanges(JsonNode service, Family family) {
    var field = service.path("spec").path("loadBalancerSourceRanges");
    var annotation = service.path("metadata").path("annotations").path(SOURCE_RANGES).asText("");
    if (field.isEmpty() && annotation.isBlank()) {
      return Optional.empty();
    }
    return Optional.of(Network.withoutOverlaps((field.isEmpty() ? Stream.of(annotation.split(",")) : texts(field))
        .flatMap(text -> Network.parse(text).stream()).filter(range -> range.family() == family).toList()));
  }

  private static List<Candidate> candidates(
      Collection<? extends JsonNode> slices, PortName name, Family family, NodeLocation nodeLocation) {
    var candidates = new ArrayList<Candidate>();
    for (var slice : slices) {
      if (!slice.path("addressType").asText("").equals(family == Family.IPV4 ? "IPv4" : "IPv6")) {
        continue;
      }
      for (var port : slice.path("ports")) {
        int number = port.path("port").asInt(0); // The API does not check the range of a slice's port.
        if (port.path("name").asText("").equals(name.port()) && number > 0 && number <= PORT_MAX
            && port.path("protocol").asText("TCP").equalsIgnoreCase(name.protocol())) {
          slice.path("endpoints").forEach(endpoint ->
              Candidate.of(endpoint, number, family, nodeLocation).ifPresent(candidates::add));
        }
      }
    }
    return candidates;
  }

  private static Stream<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText);
  }

  /** In one spelling: the kernel refuses all rules when two services have an address that only looks like two. */
  private static List<String> addresses(Stream<String> texts, Family family) {
    return texts.map(IpSyntax::parse).flatMap(Optional::stream).filter(address -> Family.of(address) == family)
        .map(InetAddress::getHostAddress).distinct().toList();
  }
}
