package dev.keelson.agent.admission;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import java.util.ArrayList;
import java.util.List;

/** A port of the node that a pod uses. */
record HostPort(String address, Protocol protocol, int port) {
  private static final String ANY_ADDRESS = "0.0.0.0";

  static List<HostPort> of(Pod pod) {
    var ports = new ArrayList<HostPort>();
    for (var container : pod.spec().containers()) {
      for (var port : container.ports()) {
        if (port.hostPort() > 0) {
          var address = port.hostIP();
          ports.add(new HostPort(address.isEmpty() ? ANY_ADDRESS : address, port.protocol().orElse(Protocol.TCP),
              port.hostPort()));
        }
      }
    }
    return ports;
  }

  boolean conflictsWith(HostPort other) {
    return port == other.port && protocol == other.protocol
        && (address.equals(other.address) || address.equals(ANY_ADDRESS) || other.address.equals(ANY_ADDRESS));
  }
}
