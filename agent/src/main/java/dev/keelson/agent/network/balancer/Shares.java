package dev.keelson.agent.network.balancer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.IpSyntax;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which node announces which address. All nodes compute the same result without communicating. */
final class Shares {
  /** The control plane says so of addresses from its pool; others' balancers announce theirs themselves. */
  private static final String ANNOUNCED = "keelson.dev/Announced";

  private static final int SUCCESSORS = 2;

  private Shares() {}

  /** The addresses of a service that nodes are to announce, as {@link IpSyntax#text} writes them. */
  static List<String> addresses(JsonNode service) {
    boolean ours = isTrue(service, ANNOUNCED) && service.at("/spec/type").asText("").equals("LoadBalancer");
    return ours ? service.at("/status/loadBalancer/ingress").valueStream()
        .flatMap(ingress -> IpSyntax.parse(ingress.path("ip").asText("")).stream()).map(IpSyntax::text).toList()
        : List.of();
  }

  /**
   * The owner of an address, and then its successors. The order of any two nodes never changes, so when one dies, only
   * its addresses move, and they move to the node that has stood in.
   *
   * @param alive names of the nodes that are ready
   */
  static List<String> line(String address, JsonNode service, Collection<ObjectNode> slices, Set<String> alive) {
    var able = service.at("/spec/externalTrafficPolicy").asText("").equals("Local") ? hosts(slices) : alive;
    return alive.stream().filter(able::contains).map(node -> Map.entry(node, weight(node, address)))
        .sorted(Map.Entry.<String, UUID>comparingByValue().reversed()).limit(1 + SUCCESSORS).map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Nodes with a ready endpoint, or if there is none, with one that still responds while it terminates: packets must
   * stay on the node where they arrive, so they are sent there.
   */
  private static Set<String> hosts(Collection<ObjectNode> slices) {
    var ready = hosts(slices, conditions -> conditions.path("ready").asBoolean(true));
    return ready.isEmpty() ? hosts(slices, conditions -> conditions.path("serving").asBoolean(false)) : ready;
  }

  private static Set<String> hosts(Collection<ObjectNode> slices, Predicate<JsonNode> able) {
    return slices.stream().flatMap(slice -> slice.path("endpoints").valueStream())
        .filter(endpoint -> able.test(endpoint.path("conditions")))
        .map(endpoint -> endpoint.path("nodeName").asText("")).collect(Collectors.toSet());
  }

  private static UUID weight(String node, String address) {
    return UUID.nameUUIDFromBytes((node + " " + address).getBytes(StandardCharsets.UTF_8));
  }

  static boolean isReady(JsonNode node) {
    return isTrue(node, "Ready")
        && !node.path("metadata").path("labels").has("node.kubernetes.io/exclude-from-external-load-balancers");
  }

  private static boolean isTrue(JsonNode object, String condition) {
    return object.path("status").path("conditions").valueStream().anyMatch(each ->
        each.path("type").asText().equals(condition) && each.path("status").asText().equals("True"));
  }
}
