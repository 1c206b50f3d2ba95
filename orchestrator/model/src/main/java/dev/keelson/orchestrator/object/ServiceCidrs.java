package dev.keelson.orchestrator.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.IpNetwork;
import java.util.List;

/** Reads ServiceCIDRs and IPAddresses, for the allocator and the controller alike. */
public final class ServiceCidrs {
  /** The name of the one that stands for {@code --service-cluster-ip-range}. */
  public static final String DEFAULT = "kubernetes";
  public static final String MANAGED_BY = "ipaddress.kubernetes.io/managed-by";
  public static final String ALLOCATOR = "ipallocator.k8s.io";

  private ServiceCidrs() {}

  public static List<IpNetwork> networks(JsonNode serviceCidr) {
    return serviceCidr.path("spec").path("cidrs").valueStream()
        .flatMap(cidr -> IpNetwork.parse(cidr.asText("")).stream()).toList();
  }

  /** Whether new Services get its addresses. One without a condition is ready, so no controller needs to run. */
  public static boolean isReady(ObjectNode serviceCidr) {
    return !Metadata.isDeleting(serviceCidr) && serviceCidr.path("status").path("conditions").valueStream()
        .filter(condition -> condition.path("type").asText("").equals("Ready"))
        .allMatch(condition -> condition.path("status").asText("").equals("True"));
  }

  /** Whether an API server has created this IPAddress for a Service. Any other only blocks its address. */
  public static boolean isAllocated(JsonNode ipAddress) {
    return ipAddress.path("metadata").path("labels").path(MANAGED_BY).asText("").equals(ALLOCATOR);
  }
}
