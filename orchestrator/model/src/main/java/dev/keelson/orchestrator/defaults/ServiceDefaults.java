package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.core.v1.LoadBalancerIngress;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceAffinity;
import dev.keelson.orchestrator.types.core.v1.ServiceExternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServiceInternalTrafficPolicy;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.value.IntOrString;
import java.util.Set;

/** The defaults of services. Addresses, address families and node ports are allocated elsewhere. */
public final class ServiceDefaults {
  /** Three hours. */
  private static final int AFFINITY_SECONDS = 10_800;

  private static final Set<ServiceType> ON_NODES = Set.of(ServiceType.NODE_PORT, ServiceType.LOAD_BALANCER);

  private ServiceDefaults() {}

  public static void service(Service service) {
    var spec = service.editSpec();
    affinity(spec);
    spec.setTypeIfUnset(ServiceType.CLUSTER_IP);
    spec.ports().forEach(ServiceDefaults::port);
    var type = spec.type();
    boolean isExternal = ON_NODES.contains(type) || (type == ServiceType.CLUSTER_IP && !spec.externalIPs().isEmpty());
    if (isExternal) {
      spec.setExternalTrafficPolicyIfUnset(ServiceExternalTrafficPolicy.CLUSTER);
    }
    if (type != ServiceType.EXTERNAL_NAME) {
      spec.setInternalTrafficPolicyIfUnset(ServiceInternalTrafficPolicy.CLUSTER);
    }
    var balancer = service.editStatus().editLoadBalancer();
    if (type == ServiceType.LOAD_BALANCER) {
      spec.setAllocateLoadBalancerNodePortsIfUnset(true);
      balancer.ingress().forEach(ServiceDefaults::ingress);
    }
  }

  private static void affinity(ServiceSpec spec) {
    spec.setSessionAffinityIfUnset(ServiceAffinity.NONE);
    switch (spec.sessionAffinity()) {
      case NONE -> spec.removeSessionAffinityConfig();
      case CLIENT_IP -> spec.editSessionAffinityConfig().editClientIP().setTimeoutSecondsIfUnset(AFFINITY_SECONDS);
      case UNSET, UNRECOGNIZED -> { }
    }
  }

  private static void port(ServicePort port) {
    port.setProtocolIfUnset(Protocol.TCP);
    port.setTargetPortIfUnset(IntOrString.of(port.port()));
  }

  private static void ingress(LoadBalancerIngress ingress) {
    if (!ingress.ip().isEmpty()) {
      ingress.setIpModeIfUnset("VIP");
    }
  }
}
