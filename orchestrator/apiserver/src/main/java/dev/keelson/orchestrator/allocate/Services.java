package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.types.core.v1.ServiceExternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Which addresses and node ports a Service needs, and which it has. */
final class Services {
  static final String NONE = "None";

  private Services() {}

  static boolean isHeadless(ServiceSpec spec) {
    return spec.clusterIP().equals(NONE) || spec.clusterIPs().contains(NONE);
  }

  /** Whether it is of a type that has an address within the cluster, or none on purpose. */
  static boolean wantsAddress(ServiceSpec spec) {
    return spec.type() != ServiceType.EXTERNAL_NAME;
  }

  static boolean wantsNodePorts(ServiceSpec spec) {
    return spec.type() == ServiceType.NODE_PORT || isBalanced(spec);
  }

  static boolean isBalanced(ServiceSpec spec) {
    return spec.type() == ServiceType.LOAD_BALANCER;
  }

  /** Whether ports that are not given are to be found. */
  static boolean findsNodePorts(ServiceSpec spec) {
    return wantsNodePorts(spec) && (!isBalanced(spec) || spec.allocateLoadBalancerNodePorts().orElse(true));
  }

  static boolean wantsHealthPort(ServiceSpec spec) {
    return isBalanced(spec) && spec.externalTrafficPolicy() == ServiceExternalTrafficPolicy.LOCAL;
  }

  /** Those that it has taken, or asks for. */
  static List<String> addresses(ServiceSpec spec) {
    return spec.clusterIPs().isEmpty() && !spec.clusterIP().isEmpty() ? List.of(spec.clusterIP()) : spec.clusterIPs();
  }

  /** All node ports that it has, also the one of health checks. */
  static Set<Integer> nodePorts(ServiceSpec spec) {
    var taken = new TreeSet<Integer>();
    spec.ports().forEach(port -> taken.add(port.nodePort()));
    taken.add(spec.healthCheckNodePort());
    taken.remove(0);
    return taken;
  }
}
