package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.pod.TargetPort;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.EndpointPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A port of a pod that belongs to a service.
 *
 * @param name of the service's port; may be empty, as may {@code appProtocol}
 */
record PortNumber(String name, int number, String protocol, String appProtocol) implements Comparable<PortNumber> {
  /** The service's ports as this pod has them: names may mean other numbers in other pods, and are unknown to some. */
  static List<PortNumber> of(Service service, Pod pod) {
    var ports = new ArrayList<PortNumber>();
    for (var port : service.spec().ports()) {
      var protocol = orTcp(port.protocolText());
      TargetPort.of(port, pod).ifPresent(number -> ports.add(new PortNumber(
          port.name(), number, protocol, port.appProtocol().orElse(""))));
    }
    return ports;
  }

  static String orTcp(String protocol) {
    return protocol.isEmpty() ? "TCP" : protocol;
  }

  /** Unlike Endpoints, slices have empty names too. */
  EndpointPort inSlice() {
    var port = EndpointPort.empty().setName(name).setPort(number).setProtocolText(protocol);
    return appProtocol.isEmpty() ? port : port.setAppProtocol(appProtocol);
  }

  @Override
  public int compareTo(PortNumber other) {
    return Comparator.comparing(PortNumber::name).thenComparingInt(PortNumber::number)
        .thenComparing(PortNumber::protocol).thenComparing(PortNumber::appProtocol).compare(this, other);
  }
}
