package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** Computes the endpoints of a service for its slices. */
final class SliceEndpoints {
  private static final String ZONE = "topology.kubernetes.io/zone";

  private SliceEndpoints() {}

  /**
   * Returns the endpoints, grouped by their set of ports.
   *
   * @param zones returns the zone for a node name; empty if the node has none
   */
  static Map<NavigableSet<ResolvedPort>, List<Endpoint>> of(
      Service service, List<Pod> pods, Family family, Function<String, String> zones) {
    var all = new LinkedHashMap<NavigableSet<ResolvedPort>, List<Endpoint>>();
    for (var pod : pods) {
      if (Backends.canBeEndpoint(pod, true)) {
        var ports = new TreeSet<>(ResolvedPort.of(service, pod));
        family.address(pod).ifPresent(address -> all.computeIfAbsent(ports, _ -> new ArrayList<>())
            .add(endpoint(service, pod, address, zones)));
      }
    }
    return all;
  }

  static String zone(Node node) {
    return node.label(ZONE);
  }

  private static Endpoint endpoint(
      Service service, Pod pod, String address, Function<String, String> zones) {
    var endpoint = Endpoint.empty();
    endpoint.editAddresses().add(address);
    boolean serving = Pods.isReady(pod);
    boolean terminating = pod.isDeleting();
    endpoint.editConditions()
        .setReady(Backends.publishesUnready(service) || (serving && !terminating))
        .setServing(serving).setTerminating(terminating);
    unlessEmpty(endpoint::setHostname, Backends.hostname(pod, service));
    var node = pod.spec().nodeName();
    unlessEmpty(endpoint::setNodeName, node);
    endpoint.setTargetRef(Backends.reference(pod));
    unlessEmpty(endpoint::setZone, node.isEmpty() ? "" : zones.apply(node));
    return endpoint;
  }

  private static void unlessEmpty(Consumer<String> setter, String value) {
    if (!value.isEmpty()) {
      setter.accept(value);
    }
  }
}
