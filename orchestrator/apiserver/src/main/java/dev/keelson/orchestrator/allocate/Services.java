package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.types.core.v1.ServiceExternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Determines which addresses and node ports a Service needs, and which it has. */
final class Services {
  static final String NONE = "None";

  private Services() {}

  static boolean isHeadless(ServiceSpec spec) {
    return spec.clusterIP().equals(NONE) || spec.clusterIPs().contains(NONE);
  }

  /** Whether the Service's type has a cluster IP; also true for a headless Service. */
  static boolean wantsAddress(ServiceSpec spec) {
    return spec.type() != ServiceType.EXTERNAL_NAME;
  }

  static boolean wantsNodePorts(ServiceSpec spec) {
    return spec.type() == ServiceType.NODE_PORT || isLoadBalancer(spec);
  }

  static boolean isLoadBalancer(ServiceSpec spec) {
    return spec.type() == ServiceType.LOAD_BALANCER;
  }

  /** Whether node ports that the spec omits are allocated automatically. */
  static boolean allocatesNodePorts(ServiceSpec spec) {
    return wantsNodePorts(spec) && (!isLoadBalancer(spec) || spec.allocateLoadBalancerNodePorts().orElse(true));
  }

  static boolean wantsHealthPort(ServiceSpec spec) {
    return isLoadBalancer(spec) && spec.externalTrafficPolicy() == ServiceExternalTrafficPolicy.LOCAL;
  }

  /** Returns the cluster IPs that the Service has or requests. */
  static List<String> addresses(ServiceSpec spec) {
    return spec.clusterIPs().isEmpty() && !spec.clusterIP().isEmpty() ? List.of(spec.clusterIP()) : spec.clusterIPs();
  }

  /** Returns all node ports, including the health check port. */
  static Set<Integer> nodePorts(ServiceSpec spec) {
    var taken = new TreeSet<Integer>();
    spec.ports().forEach(port -> taken.add(port.nodePort()));
    taken.add(spec.healthCheckNodePort());
    taken.remove(0);
    return taken;
  }
}
