package dev.keelson.orchestrator.object;

import dev.keelson.orchestrator.types.meta.v1.Condition;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDR;
import dev.keelson.orchestrator.value.IpNetwork;
import java.util.List;

/** Reads ServiceCIDRs and IPAddresses, for the allocator and the controller alike. */
public final class ServiceCidrs {
  /** The name of the ServiceCIDR that stands for {@code --service-cluster-ip-range}. */
  public static final String DEFAULT = "kubernetes";
  public static final String MANAGED_BY = "ipaddress.kubernetes.io/managed-by";
  public static final String ALLOCATOR = "ipallocator.k8s.io";

  private ServiceCidrs() {}

  public static List<IpNetwork> networks(ServiceCIDR serviceCidr) {
    return serviceCidr.spec().cidrs().stream().flatMap(cidr -> IpNetwork.parse(cidr).stream()).toList();
  }

  /** Whether Services may get addresses from it. It is ready if it has no condition, so no controller is needed. */
  public static boolean isReady(ServiceCIDR serviceCidr) {
    return !serviceCidr.isDeleting() && serviceCidr.status().conditions().stream()
        .filter(condition -> condition.type().equals("Ready")).allMatch(Condition::isTrue);
  }

  /** Whether an API server created this IPAddress for a Service. Other IPAddresses only reserve their address. */
  public static boolean isAllocated(IPAddress ipAddress) {
    return ipAddress.label(MANAGED_BY).equals(ALLOCATOR);
  }
}
