package dev.keelson.agent.network.dns;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An endpoint that has its own name below the name of its service.
 *
 * @param name that the pod asked for, or its address with dashes
 */
record Host(String name, InetAddress address, List<Port> ports) {
  /** A port by which services are found. */
  record Port(String name, String protocol, int number) {
    private static final int NUMBER_MAX = 65_535;

    /** The API does not check the range of a slice's port, so those outside it are left out. */
    static List<Port> all(JsonNode ports) {
      return ports.valueStream().map(Port::of).filter(port -> port.number >= 0 && port.number <= NUMBER_MAX).toList();
    }

    private static Port of(JsonNode port) {
      return new Port(port.path("name").asText("").toLowerCase(Locale.ROOT),
          port.path("protocol").asText("TCP").toLowerCase(Locale.ROOT), port.path("port").asInt());
    }

    boolean is(String otherName, String otherProtocol) {
      return name.equals(otherName) && protocol.equals(otherProtocol);
    }
  }

  /** Empty if the endpoint has no IP address. */
  static Optional<Host> of(JsonNode endpoint, List<Port> ports) {
    return IpSyntax.parse(endpoint.path("addresses").path(0).asText()).map(address -> new Host(
        endpoint.path("hostname").asText(IpSyntax.text(address).replace('.', '-').replace(':', '-')), address, ports));
  }
}
