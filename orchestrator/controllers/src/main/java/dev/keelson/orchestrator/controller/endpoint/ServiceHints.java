package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.discovery.v1.ForNode;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Sets the hints for services whose clients should use endpoints in the same zone or node. kube-proxy follows them. */
final class ServiceHints {
  private static final Set<String> PREFER_CLOSE_MODES = Set.of("PreferClose", "PreferSameZone", "PreferSameNode");

  private final Supplier<List<Node>> nodes;
  private final EventRecorder events;

  ServiceHints(Supplier<List<Node>> nodes, EventRecorder events) {
    this.nodes = nodes;
    this.events = events;
  }

  /** Reads both annotations; the older one takes precedence. */
  static boolean isTopologyAware(Service service) {
    var annotations = service.metadata().annotations();
    return annotations.find("service.kubernetes.io/topology-aware-hints")
        .orElse(annotations.getOrZero("service.kubernetes.io/topology-mode")).matches("[Aa]uto");
  }

  /**
   * Sets the hints on the ready endpoints.
   *
   * @param endpoints all endpoints of the service in one family
   * @param existing the current slices of the family
   */
  void put(Service service, Family family, List<Endpoint> endpoints, List<EndpointSlice> existing) {
    var ready = endpoints.stream().filter(each -> each.conditions().ready().orElse(false)).toList();
    var distribution = service.spec().trafficDistribution().orElse("");
    if (isTopologyAware(service)) {
      var problem = ZoneHints.put(ready, ZoneShares.of(nodes.get()));
      recordEvent(service, ", addressType: " + family.addressType(), problem.orElse(""), isHinted(existing));
    } else if (PREFER_CLOSE_MODES.contains(distribution)) {
      ready.forEach(endpoint -> {
        endpoint.zone().ifPresent(zone -> ZoneHints.assign(endpoint, zone));
        if (distribution.equals("PreferSameNode")) {
          endpoint.nodeName()
              .ifPresent(node -> endpoint.editHints().setForNodes(List.of(ForNode.empty().setName(node))));
        }
      });
    }
  }

  private static boolean isHinted(List<EndpointSlice> slices) {
    return slices.stream().flatMap(slice -> slice.endpoints().stream()).anyMatch(Endpoint::hasHints);
  }

  private void recordEvent(Service service, String family, String problem, boolean hadHints) {
    if (!problem.isEmpty()) {
      events.record(service, EventType.WARNING, "TopologyAwareHintsDisabled", problem + family);
    } else if (!hadHints) {
      events.record(service, EventType.NORMAL, "TopologyAwareHintsEnabled",
          "Topology Aware Hints has been enabled" + family);
    }
  }
}
