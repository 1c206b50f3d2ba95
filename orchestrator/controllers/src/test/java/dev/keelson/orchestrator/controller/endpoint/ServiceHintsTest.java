package dev.keelson.orchestrator.controller.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServiceHintsTest {
  private static final String AUTO = "{metadata: {annotations: {service.kubernetes.io/topology-mode: Auto}}}";

  private final List<String> reported = new ArrayList<>();
  private final EventRecorder events = (_, type, reason, message) -> reported.add(type + " " + reason + ": " + message);

  /** A node for each word, in a zone of that name; a number before it is how many processors it has. */
  private static List<ObjectNode> nodes(String... zones) {
    return Stream.of(zones).map(zone -> Yaml.object("""
        metadata: {name: in-%s, labels: {topology.kubernetes.io/zone: %s}}
        status: {allocatable: {cpu: '%s'}, conditions: [{type: Ready, status: 'True'}]}
        """.formatted(zone, zone.replaceAll("\\d", ""), zone.replaceAll("\\D", "").isEmpty() ? "1"
            : zone.replaceAll("\\D", "")))).toList();
  }

  /** An endpoint for each letter, in the zone of that name; a dash is one that is not ready. */
  private static List<ObjectNode> endpoints(String zones) {
    return zones.chars().mapToObj(zone -> {
      var endpoint = JsonNodeFactory.instance.objectNode();
      endpoint.putObject("conditions").put("ready", zone != '-');
      return endpoint.put("nodeName", "in-" + (char) zone).put("zone", Character.toString(zone));
    }).toList();
  }

  /** The zones whose clients the endpoints serve, and the nodes; a dash for an endpoint without hints. */
  private String hints(String service, List<ObjectNode> nodes, String zones) {
    var endpoints = endpoints(zones);
    new ServiceHints(() -> Node.TYPE.views(nodes), events)
        .put(Service.of(Yaml.object(service)), Family.IPV4, endpoints.stream().map(Endpoint::of).toList(), List.of());
    return endpoints.stream().map(endpoint -> endpoint.path("hints").valueStream().map(whom -> whom.path(0)
        .path("name").asText()).collect(Collectors.joining("+"))).map(hint -> hint.isEmpty() ? "-" : hint)
        .collect(Collectors.joining(" "));
  }

  @Test
  void endpoints_are_for_their_own_zone_where_clients_are_to_stay_close() {
    assertEquals("- - -", hints("{spec: {}}", nodes("a", "b"), "ab-"));
    assertEquals("a b -", hints("{spec: {trafficDistribution: PreferClose}}", nodes("a", "b"), "ab-"));
    assertEquals("a+in-a b+in-b", hints("{spec: {trafficDistribution: PreferSameNode}}", nodes("a", "b"), "ab"));
    assertEquals(List.of(), reported);
  }

  @Test
  void zones_with_more_than_their_share_give_to_others() {
    assertEquals("a b a b", hints(AUTO, nodes("a", "b"), "abab"));
    assertEquals("b a a b", hints(AUTO, nodes("a", "b"), "aaab"));
    assertEquals("b b b b b b a a a", hints(AUTO, nodes("1a", "2b"), "bbbbbbaaa"));
    assertEquals("b b b b a a", hints(AUTO, nodes("1a", "2b"), "bbaaaa"));
    assertEquals("NORMAL TopologyAwareHintsEnabled: Topology Aware Hints has been enabled, addressType: IPv4",
        reported.getFirst());
  }

  @Test
  void there_are_no_hints_when_somebody_would_have_too_little() {
    assertEquals("- -", hints(AUTO, nodes("a", "b", "c"), "ab"));
    assertEquals("- - -", hints(AUTO, nodes("a", "b"), "aab"));
    assertEquals("- -", hints(AUTO, nodes("a"), "aa"));
    assertEquals(List.of(
        "WARNING TopologyAwareHintsDisabled: Insufficient number of endpoints (2 endpoints, 3 zones),"
            + " addressType: IPv4",
        "WARNING TopologyAwareHintsDisabled: Unable to allocate minimum required endpoints to each zone without"
            + " exceeding overload threshold (3 endpoints, 2 zones), addressType: IPv4",
        "WARNING TopologyAwareHintsDisabled: Insufficient Node information: allocatable CPU or zone not specified on"
            + " one or more nodes, addressType: IPv4"), reported);
  }

  @Test
  void a_server_counts_for_its_zone_unless_it_is_tainted() {
    var nodes = nodes("a", "b");
    nodes.getFirst().withObject("/metadata/labels").put("node-role.kubernetes.io/control-plane", "");
    assertEquals("a b", hints(AUTO, nodes, "ab"));
    nodes.getFirst().putObject("spec").putArray("taints").addObject().put("key", "k").put("effect", "NoSchedule");
    assertEquals("- -", hints(AUTO, nodes, "ab"));
  }
}
