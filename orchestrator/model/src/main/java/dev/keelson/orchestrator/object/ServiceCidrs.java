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

  /** Whether new Services get its addresses. One without a condition is ready, so no controller needs to run. */
  public static boolean isReady(ServiceCIDR serviceCidr) {
    return !serviceCidr.isDeleting() && serviceCidr.status().conditions().stream()
        .filter(condition -> condition.type().equals("Ready")).allMatch(Condition::isTrue);
  }

  /** Whether an API server has created this IPAddress for a Service. Any other only blocks its address. */
  public static boolean isAllocated(IPAddress ipAddress) {
    return ipAddress.label(MANAGED_BY).equals(ALLOCATOR);
  }
}
