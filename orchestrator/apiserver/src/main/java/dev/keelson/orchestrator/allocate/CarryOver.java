package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the addresses and ports of a Service that an update does not mention, and removes those that its new type does
 * not use. Runs before validation, which would otherwise report missing values as forbidden changes.
 */
public final class CarryOver {
  private static final List<String> ADDRESS_FIELDS = List.of(ServiceSpec.CLUSTER_IP_FIELD,
      ServiceSpec.CLUSTER_IPS_FIELD, ServiceSpec.IP_FAMILIES_FIELD, ServiceSpec.IP_FAMILY_POLICY_FIELD,
      ServiceSpec.INTERNAL_TRAFFIC_POLICY_FIELD);

  private CarryOver() {}

  /** Fills in clusterIPs of a new Service from clusterIP. */
  public static void normalize(Service service) {
    var spec = service.editSpec();
    if (spec.clusterIPs().isEmpty() && !spec.clusterIP().isEmpty()) {
      spec.setClusterIPs(List.of(spec.clusterIP()));
    }
  }

  /** Fills in the fields that an update omits from the stored Service. */
  public static void complete(Service service, Service stored) {
    var spec = service.editSpec();
    var old = stored.spec();
    keepAddress(spec, old);
    keepNodePorts(spec, old);
    if (Services.wantsHealthPort(spec) && Services.wantsHealthPort(old)
        && spec.healthCheckNodePort() == 0 && old.healthCheckNodePort() != 0) {
      spec.setHealthCheckNodePort(old.healthCheckNodePort());
    }
    normalize(spec, old);
    drop(spec, old);
  }

  private static void keepAddress(ServiceSpec spec, ServiceSpec old) {
    if (!Services.wantsAddress(spec) || !Services.wantsAddress(old)) {
      return;
    }
    if (spec.clusterIP().isEmpty() && !old.clusterIP().isEmpty()) {
      spec.setClusterIP(old.clusterIP());
    }
    if (spec.clusterIPs().isEmpty() && spec.clusterIP().equals(old.clusterIP())) {
      spec.setClusterIPs(old.clusterIPs());
    }
  }

  /** Ports are matched by name. A node port that the update gives to another port is not kept. */
  private static void keepNodePorts(ServiceSpec spec, ServiceSpec old) {
    if (!Services.allocatesNodePorts(spec) || !Services.allocatesNodePorts(old)) {
      return;
    }
    var given = nodePorts(spec);
    var byName = new HashMap<String, Integer>();
    old.ports().forEach(port -> byName.put(port.name(), port.nodePort()));
    for (var port : spec.ports()) {
      int before = byName.getOrDefault(port.name(), 0);
      if (port.nodePort() == 0 && before != 0 && !given.contains(before)) {
        port.setNodePort(before);
      }
    }
  }

  /** Returns the node ports, except the health check port. */
  private static Set<Integer> nodePorts(ServiceSpec spec) {
    return spec.ports().stream().map(ServicePort::nodePort).filter(port -> port != 0).collect(Collectors.toSet());
  }

  /** Keeps clusterIP and clusterIPs consistent, because older clients change only clusterIP. */
  private static void normalize(ServiceSpec spec, ServiceSpec old) {
    boolean sameAddress = spec.clusterIP().equals(old.clusterIP());
    boolean sameAddresses = spec.clusterIPs().equals(old.clusterIPs());
    if (!sameAddress && sameAddresses && spec.clusterIP().isEmpty()) {
      spec.removeClusterIPs();
    } else if (!sameAddress && sameAddresses) {
      spec.setClusterIPs(List.of(spec.clusterIP()));
    } else if (sameAddress && spec.clusterIPs().isEmpty() && !old.clusterIPs().isEmpty()) {
      spec.removeClusterIP();
    } else if (spec.clusterIPs().isEmpty() && !spec.clusterIP().isEmpty()) {
      spec.setClusterIPs(List.of(spec.clusterIP()));
    }
  }

  private static void drop(ServiceSpec spec, ServiceSpec old) {
    if (Services.wantsAddress(old) && !Services.wantsAddress(spec)) {
      ADDRESS_FIELDS.forEach(field -> dropUnchanged(spec, old, field));
    }
    if (Services.wantsNodePorts(old) && !Services.wantsNodePorts(spec) && nodePorts(old).containsAll(nodePorts(spec))) {
      spec.ports().forEach(ServicePort::removeNodePort);
    }
    if (isExternal(old) && !isExternal(spec)) {
      dropUnchanged(spec, old, ServiceSpec.EXTERNAL_TRAFFIC_POLICY_FIELD);
    }
    if (Services.wantsHealthPort(old) && !Services.wantsHealthPort(spec)) {
      dropUnchanged(spec, old, ServiceSpec.HEALTH_CHECK_NODE_PORT_FIELD);
    }
    if (Services.isLoadBalancer(old) && !Services.isLoadBalancer(spec)) {
      dropUnchanged(spec, old, ServiceSpec.ALLOCATE_LOAD_BALANCER_NODE_PORTS_FIELD);
      dropUnchanged(spec, old, ServiceSpec.LOAD_BALANCER_CLASS_FIELD);
    }
  }

  private static boolean isExternal(ServiceSpec spec) {
    return switch (spec.type()) {
      case NODE_PORT, LOAD_BALANCER -> true;
      case CLUSTER_IP, UNSET -> !spec.externalIPs().isEmpty();
      case EXTERNAL_NAME, UNRECOGNIZED -> false;
    };
  }

  /** Removes a field unless the client has changed it; validation rejects a changed one. */
  private static void dropUnchanged(ServiceSpec spec, ServiceSpec old, String field) {
    if (spec.json().path(field).equals(old.json().path(field))) {
      spec.tree().remove(field);
    }
  }
}
