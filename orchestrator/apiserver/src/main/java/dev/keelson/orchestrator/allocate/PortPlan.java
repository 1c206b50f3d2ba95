package dev.keelson.orchestrator.allocate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Computes which node ports a Service needs in addition to the ones it has. Changes nothing.
 *
 * @param freed what it has and needs no more
 */
record PortPlan(List<RequestedPort> requested, Set<Integer> freed) {
  /** A new Service. Ports of the same number, such as 53 of TCP and of UDP, get the same node port. */
  static PortPlan create(ServiceSpec spec) {
    return new PortPlan(distinct(byNumber(spec).requested()), Set.of());
  }

  /** As kube-apiserver plans: ports of different numbers do not share a node port. */
  static PortPlan byNumber(ServiceSpec spec) {
    var requested = new ArrayList<RequestedPort>();
    if (spec.wantsNodePorts()) {
      var groups = new LinkedHashMap<Integer, List<ServicePort>>();
      spec.ports().forEach(port -> groups.computeIfAbsent(port.port(), _ -> new ArrayList<>()).add(port));
      groups.values().forEach(group -> requested.addAll(distinct(shared(group, spec))));
    }
    if (spec.wantsHealthPort()) {
      requested.add(health(spec));
    }
    return new PortPlan(requested, Set.of());
  }

  static PortPlan update(ServiceSpec spec, ServiceSpec old) {
    var requested = new ArrayList<RequestedPort>();
    var had = old.nodePorts();
    if (spec.wantsNodePorts()) {
      spec.ports().stream().filter(port -> isRequested(port, spec, had)).map(PortPlan::desired).forEach(requested::add);
    }
    if (spec.wantsHealthPort() && old.healthPort() == 0 && !had.contains(spec.healthPort())) {
      requested.add(health(spec));
    }
    var freed = new TreeSet<>(had);
    freed.removeAll(spec.nodePorts());
    return new PortPlan(distinct(requested), freed);
  }

  private static List<RequestedPort> shared(List<ServicePort> group, ServiceSpec spec) {
    var requested = new ArrayList<RequestedPort>();
    var given = group.stream().filter(port -> port.nodePort() != 0).toList();
    given.stream().map(PortPlan::desired).forEach(requested::add);
    var open = group.stream().filter(port -> port.nodePort() == 0).toList();
    if (open.isEmpty() || !spec.findsNodePorts()) {
      return requested;
    }
    if (given.isEmpty()) {
      requested.add(new RequestedPort(open.getFirst().path(), 0, port -> open.forEach(each -> each.nodePort(port))));
    } else {
      open.forEach(port -> requested.add(new RequestedPort(port.path(), given.getFirst().nodePort(), port::nodePort)));
    }
    return requested;
  }

  private static boolean isRequested(ServicePort port, ServiceSpec spec, Set<Integer> had) {
    return port.nodePort() == 0 ? spec.findsNodePorts() : !had.contains(port.nodePort());
  }

  private static RequestedPort desired(ServicePort port) {
    return new RequestedPort(port.path(), port.nodePort(), port::nodePort);
  }

  private static RequestedPort health(ServiceSpec spec) {
    return new RequestedPort("", spec.healthPort(), spec::healthPort);
  }

  /** TCP and UDP may share a port that is asked for by number; it is taken once. */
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
