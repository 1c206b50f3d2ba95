package dev.keelson.orchestrator.server.background;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.allocate.ServiceRanges;
import dev.keelson.orchestrator.bootstrap.ClusterObjects;
import dev.keelson.orchestrator.object.ServiceCidrs;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDR;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDRSpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maintains the ServiceCIDR {@code kubernetes}, which shows the ranges of {@code --service-cluster-ip-range}. */
public final class ServiceCidrKeeper {
  public static final String GROUP = "networking.k8s.io";
  public static final String PLURAL = "servicecidrs";

  private static final Logger LOG = LoggerFactory.getLogger(ServiceCidrKeeper.class);

  private final ClusterObjects objects;
  private final Lookup lookup;
  private final ServiceRanges ranges;

  public ServiceCidrKeeper(ClusterObjects objects, Lookup lookup, ServiceRanges ranges) {
    this.objects = objects;
    this.lookup = lookup;
    this.ranges = ranges;
  }

  /**
   * Creates the object, or updates its otherwise immutable spec if the flag has changed. Call it only at startup, or
   * servers with different flags would overwrite each other continually.
   */
  public void start() {
    ensure();
    if (ranges.hasServiceCidrs() && lookup.find(ServiceCIDR.TYPE, "", ServiceCidrs.DEFAULT)
        .filter(stored -> !stored.spec().equals(spec())).isPresent()) {
      lookup.updateStatus(GROUP, PLURAL, "", ServiceCidrs.DEFAULT, stored -> ServiceCIDR.of(stored).setSpec(spec())
          .tree());
      LOG.info("Changed ServiceCIDR {} to {} to match --service-cluster-ip-range", ServiceCidrs.DEFAULT,
          ranges.configuredCidrs());
    }
  }

  /** Creates the object if it is missing. */
  void ensure() {
    if (ranges.hasServiceCidrs() && lookup.find(ServiceCIDR.TYPE, "", ServiceCidrs.DEFAULT).isEmpty()) {
      var object = ServiceCIDR.TYPE.create();
      object.editMetadata().setName(ServiceCidrs.DEFAULT);
      var _ = objects.create(ServiceCIDR.TYPE, object.setSpec(spec()));
    }
  }

  private ServiceCIDRSpec spec() {
    return ServiceCIDRSpec.empty().setCidrs(ranges.configuredCidrs());
  }
}
