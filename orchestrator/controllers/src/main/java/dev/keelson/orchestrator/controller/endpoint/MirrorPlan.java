package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.types.core.v1.EndpointAddress;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.value.IpForms;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Converts manually written Endpoints to slices. */
final class MirrorPlan {
  /** kube-controller-manager's --mirroring-max-endpoints-per-subset. */
  private static final int ADDRESSES_PER_SUBSET_MAX = 1_000;

  private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";
  private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";

  private MirrorPlan() {}

  /** Whether to mirror the Endpoints. Skips leader election locks and those with the skip-mirror label. */
  static boolean isMirrored(Endpoints endpoints) {
    return !endpoints.label(SKIP).equals("true") && !endpoints.metadata().annotations().containsKey(LEADER);
  }

  static Map<NavigableSet<ResolvedPort>, List<Endpoint>> endpoints(Endpoints endpoints, Family family) {
    var all = new LinkedHashMap<NavigableSet<ResolvedPort>, List<Endpoint>>();
    for (var subset : endpoints.subsets()) {
      var ports = new TreeSet<ResolvedPort>();
      subset.ports().forEach(port -> ports.add(new ResolvedPort(port.name(),
          port.port(), ResolvedPort.orTcp(port.protocolText()), port.appProtocol().orElse(""))));
      var found = new ArrayList<Endpoint>();
      subset.addresses().forEach(address -> add(found, address, family, true));
      subset.notReadyAddresses().forEach(address -> add(found, address, family, false));
      if (!found.isEmpty()) {
        all.computeIfAbsent(ports, _ -> new ArrayList<>()).addAll(found);
      }
    }
    return all;
  }

  private static void add(List<Endpoint> into, EndpointAddress address, Family family, boolean ready) {
    var ip = IpForms.canonical(address.ip());
    if (Family.of(ip) != family || into.size() >= ADDRESSES_PER_SUBSET_MAX) {
      return;
    }
    var endpoint = Endpoint.empty();
    endpoint.editAddresses().add(ip);
    endpoint.editConditions().setReady(ready);
    if (address.hasHostname()) {
      endpoint.setHostname(address.hostname());
    }
    address.nodeName().ifPresent(endpoint::setNodeName);
    if (address.hasTargetRef()) {
      endpoint.setTargetRef(address.targetRef().copy());
    }
    into.add(endpoint);
  }
}
