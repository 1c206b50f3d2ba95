package dev.keelson.agent.network.policy;

import dev.keelson.agent.network.address.Protocols;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.ContainerPort;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a pod that network policies need.
 *
 * @param created the creation timestamp; if two pods have the same address, it belongs to the newer one
 */
record PolicyPod(ObjectKey key, String created, String node, Map<String, String> labels, List<String> addresses,
    List<Port> ports) {
  record Port(String name, String protocol, int number) {}

  /** Returns empty for a pod without its own address: it has none yet, has terminated, or uses the host network. */
  static Optional<PolicyPod> of(Pod pod) {
    var spec = pod.spec();
    var status = pod.status();
    var addresses = status.podIPs().stream()
        .flatMap(ip -> IpSyntax.parse(ip.ip()).stream()).map(IpSyntax::text).distinct().toList();
    if (spec.hostNetwork() || addresses.isEmpty() || PodPhases.isTerminal(pod)) {
      return Optional.empty();
    }
    return Optional.of(new PolicyPod(ObjectKey.of(pod), pod.metadata().creationTimestampText(),
        spec.nodeName(), pod.metadata().labels(), addresses, ports(spec)));
  }

  private static List<Port> ports(PodSpec spec) {
    // Sidecars are among the init containers.
    return Containers.withResources(spec).stream()
        .flatMap(container -> container.ports().stream()).filter(ContainerPort::hasName)
        .map(port -> new Port(port.name(), Protocols.lowerCase(port.protocolText()), port.containerPort())).toList();
  }

  List<String> addresses(Family family) {
    return addresses.stream().filter(address -> Family.of(address) == family).toList();
  }
}
