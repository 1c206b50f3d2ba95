package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Computes which node ports a Service needs in addition to the ones it has. Changes nothing.
 *
 * @param freed the node ports that the Service no longer needs
 */
record PortPlan(List<RequestedPort> requested, Set<Integer> freed) {
  /** Plans a new Service with 1.32 emulated, where Keelson lets ports with different numbers share a node port. */
  static PortPlan sharing(ServiceSpec spec) {
    return new PortPlan(distinct(create(spec).requested()), Set.of());
  }

  /** Plans a new Service. Only ports of the same number, such as 53 of TCP and of UDP, share a node port. */
  static PortPlan create(ServiceSpec spec) {
    var requested = new ArrayList<RequestedPort>();
    if (Services.wantsNodePorts(spec)) {
      requested.addAll(byNumber(spec));
    }
    if (Services.wantsHealthPort(spec)) {
      requested.add(health(spec));
    }
    return new PortPlan(requested, Set.of());
  }

  static PortPlan update(ServiceSpec spec, ServiceSpec old) {
    var requested = new ArrayList<RequestedPort>();
    var had = Services.nodePorts(old);
    if (Services.wantsNodePorts(spec)) {
      requesting(spec, had).forEach(index -> requested.add(desired(spec, index)));
    }
    if (Services.wantsHealthPort(spec) && old.healthCheckNodePort() == 0 && !had.contains(spec.healthCheckNodePort())) {
      requested.add(health(spec));
    }
    var freed = new TreeSet<>(had);
    freed.removeAll(Services.nodePorts(spec));
    return new PortPlan(distinct(requested), freed);
  }

  /** The first port of each number requests the first node port that any port of that number names. */
  private static List<RequestedPort> byNumber(ServiceSpec spec) {
    var named = new HashMap<Integer, Integer>();
    spec.ports().stream().filter(port -> port.nodePort() != 0)
        .forEach(port -> named.putIfAbsent(port.port(), port.nodePort()));
    var groups = new HashMap<Integer, List<ServicePort>>();
    var requested = new ArrayList<RequestedPort>();
    for (int index : requesting(spec, Set.of())) {
      var port = spec.ports().get(index);
      int shared = named.getOrDefault(port.port(), 0);
      var group = groups.computeIfAbsent(port.port(), _ -> new ArrayList<>());
      if (group.isEmpty()) {
        requested.add(new RequestedPort(path(index), shared, taken -> group.forEach(each -> each.setNodePort(taken))));
      }
      if (port.nodePort() == 0 || port.nodePort() == shared) {
        group.add(port);
      } else {
        requested.add(desired(spec, index));
      }
    }
    return requested;
  }

  /** Returns the indexes of the ports that need a new node port. */
  private static List<Integer> requesting(ServiceSpec spec, Set<Integer> had) {
    var ports = spec.ports();
    return IntStream.range(0, ports.size()).filter(index -> isRequested(ports.get(index), spec, had)).boxed().toList();
  }

  private static boolean isRequested(ServicePort port, ServiceSpec spec, Set<Integer> had) {
    return port.nodePort() == 0 ? Services.allocatesNodePorts(spec) : !had.contains(port.nodePort());
  }

  private static RequestedPort desired(ServiceSpec spec, int index) {
    var port = spec.ports().get(index);
    return new RequestedPort(path(index), port.nodePort(), port::setNodePort);
  }

  private static String path(int index) {
    return "spec.ports[" + index + "].nodePort";
  }

  private static RequestedPort health(ServiceSpec spec) {
    return new RequestedPort("", spec.healthCheckNodePort(), spec::setHealthCheckNodePort);
  }

  /** Merges requests for the same explicit node port, which TCP and UDP may share. */
  private static List<RequestedPort> distinct(List<RequestedPort> requested) {
    Map<Integer, Integer> positions = new HashMap<>();
    var all = new ArrayList<RequestedPort>();
    for (var desired : requested) {
      var position = desired.any() ? null : positions.putIfAbsent(desired.port(), all.size());
      if (position == null) {
        all.add(desired);
      } else {
        all.set(position, both(all.get(position), desired));
      }
    }
    return all;
  }

  private static RequestedPort both(RequestedPort first, RequestedPort second) {
    return new RequestedPort(first.path(), first.port(), first.sink().andThen(second.sink()));
  }
}
