package dev.keelson.agent.network.dns;

import dev.keelson.agent.network.address.Protocols;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An endpoint that has its own name below the name of its service.
 *
 * @param name the pod's hostname, or its address with dashes
 */
record Host(String name, InetAddress address, List<Port> ports) {
  /** A port for SRV records. */
  record Port(String name, String protocol, int number) {
    private static final int NUMBER_MAX = 65_535;

    static List<Port> all(Service service) {
      return valid(service.spec().ports().stream().map(port -> of(port.name(), port.protocolText(), port.port())));
    }

    static List<Port> all(EndpointSlice slice) {
      return valid(slice.ports().stream()
          .map(port -> of(port.name().orElse(""), port.protocolText(), port.port().orElse(0))));
    }

    /** The API does not check the range of a slice's port, so those outside it are left out. */
    private static List<Port> valid(Stream<Port> ports) {
      return ports.filter(port -> port.number >= 0 && port.number <= NUMBER_MAX).toList();
    }

    private static Port of(String name, String protocol, int number) {
      return new Port(name.toLowerCase(Locale.ROOT), Protocols.lowerCase(protocol), number);
    }

    boolean matches(String otherName, String otherProtocol) {
      return name.equals(otherName) && protocol.equals(otherProtocol);
    }
  }

  /** Returns empty if the endpoint has no IP address. */
  static Optional<Host> of(Endpoint endpoint, List<Port> ports) {
    return endpoint.addresses().stream().findFirst().flatMap(IpSyntax::parse).map(address -> new Host(
        endpoint.hostname().orElse(IpSyntax.text(address).replace('.', '-').replace(':', '-')), address, ports));
  }
}
