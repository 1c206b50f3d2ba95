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
 * @param name the name of the service's port; may be empty, as may {@code appProtocol}
 */
record ResolvedPort(String name, int number, String protocol, String appProtocol) implements Comparable<ResolvedPort> {
  /** Resolves the service's ports for this pod. A named target port may differ between pods, or be missing. */
  static List<ResolvedPort> of(Service service, Pod pod) {
    var ports = new ArrayList<ResolvedPort>();
    for (var port : service.spec().ports()) {
      var protocol = orTcp(port.protocolText());
      TargetPort.of(port, pod).ifPresent(number -> ports.add(new ResolvedPort(
          port.name(), number, protocol, port.appProtocol().orElse(""))));
    }
    return ports;
  }

  static String orTcp(String protocol) {
    return protocol.isEmpty() ? "TCP" : protocol;
  }

  /** Converts to a slice's port, which has a name even if it is empty, unlike in Endpoints. */
  EndpointPort toSlicePort() {
    var port = EndpointPort.empty().setName(name).setPort(number).setProtocolText(protocol);
    return appProtocol.isEmpty() ? port : port.setAppProtocol(appProtocol);
  }

  @Override
  public int compareTo(ResolvedPort other) {
    return Comparator.comparing(ResolvedPort::name).thenComparingInt(ResolvedPort::number)
        .thenComparing(ResolvedPort::protocol).thenComparing(ResolvedPort::appProtocol).compare(this, other);
  }
}
