package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerPort;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.discovery.v1.EndpointPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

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
      target(port, protocol, pod).ifPresent(number -> ports.add(new PortNumber(
          port.name(), number, protocol, port.appProtocol().orElse(""))));
    }
    return ports;
  }

  private static OptionalInt target(ServicePort port, String protocol, Pod pod) {
    var target = port.targetPort();
    if (!target.isText()) {
      return OptionalInt.of(target.intValue() == 0 ? port.port() : target.intValue());
    }
    return containers(pod).flatMap(container -> container.ports().stream())
        .filter(each -> each.name().equals(target.toString())
            && orTcp(each.protocolText()).equals(protocol))
        .mapToInt(ContainerPort::containerPort).findFirst();
  }

  /** Those that run as long as the pod does. */
  private static Stream<Container> containers(Pod pod) {
    var spec = pod.spec();
    return Stream.concat(spec.containers().stream(), spec.initContainers().stream().filter(Containers::isSidecar));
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
