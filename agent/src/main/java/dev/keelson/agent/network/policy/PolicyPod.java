package dev.keelson.agent.network.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pod as network policies see it.
 *
 * @param born when it was created; of two pods with one address, the address is the younger's
 * @param labels as the API has them
 */
record PolicyPod(ObjectKey key, String born, String node, JsonNode labels, List<String> addresses, List<Port> ports) {
  /** A port that has a name. */
  record Port(String name, String protocol, int number) {}

  /** None for a pod that has no address of its own: it has not got it yet, gave it back, or uses its node's. */
  static Optional<PolicyPod> of(ObjectNode pod) {
    var spec = pod.path("spec");
    var status = pod.path("status");
    var addresses = status.path("podIPs").valueStream()
        .flatMap(ip -> IpSyntax.parse(ip.path("ip").asText("")).stream()).map(IpSyntax::text).distinct().toList();
    if (spec.path("hostNetwork").asBoolean(false) || addresses.isEmpty()
        || status.path("phase").asText("").matches("Succeeded|Failed")) {
      return Optional.empty();
    }
    return Optional.of(new PolicyPod(ObjectKey.of(pod), Metadata.text(pod, "creationTimestamp"),
        spec.path("nodeName").asText(""), pod.path("metadata").path("labels"), addresses, ports(spec)));
  }

  private static List<Port> ports(JsonNode spec) {
    var ports = new ArrayList<Port>();
    // Sidecars are among the init containers.
    Stream.of("initContainers", "containers").flatMap(kind -> spec.path(kind).valueStream())
        .flatMap(container -> container.path("ports").valueStream()).filter(port -> port.has("name"))
        .forEach(port -> ports.add(new Port(port.path("name").asText(),
            port.path("protocol").asText("TCP").toLowerCase(Locale.ROOT), port.path("containerPort").asInt())));
    return ports;
  }

  List<String> addresses(Family family) {
    return addresses.stream().filter(address -> Family.of(address) == family).toList();
  }
}
