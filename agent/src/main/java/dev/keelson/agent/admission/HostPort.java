package dev.keelson.agent.admission;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** A port of the node that a pod uses. */
record HostPort(String address, String protocol, int port) {
  private static final String EVERY = "0.0.0.0";

  static List<HostPort> of(JsonNode pod) {
    var ports = new ArrayList<HostPort>();
    for (var container : pod.path("spec").path("containers")) {
      for (var port : container.path("ports")) {
        if (port.path("hostPort").asInt(0) > 0) {
          var address = port.path("hostIP").asText("");
          ports.add(new HostPort(address.isEmpty() ? EVERY : address, port.path("protocol").asText("TCP"),
              port.path("hostPort").asInt()));
        }
      }
    }
    return ports;
  }

  /** Whether the two ports conflict. */
  boolean conflictsWith(HostPort other) {
    return port == other.port && protocol.equals(other.protocol)
        && (address.equals(other.address) || address.equals(EVERY) || other.address.equals(EVERY));
  }
}
