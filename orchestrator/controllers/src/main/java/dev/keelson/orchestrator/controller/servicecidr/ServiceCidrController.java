package dev.keelson.orchestrator.controller.servicecidr;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.ServiceCidrs;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDR;
import dev.keelson.orchestrator.value.IpNetwork;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** Marks ServiceCIDRs as ready, and blocks their deletion while Services need them. Runs on ControlLoop workers. */
public final class ServiceCidrController implements Controller {
  private static final String FINALIZER = "networking.k8s.io/service-cidr-finalizer";

  /** Time for all API servers to see the deletion and stop allocating from the range, as in Kubernetes. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  private static final Condition READY = new Condition("Ready", "True", "", "Kubernetes Service CIDR is ready");
  private static final Condition TERMINATING = new Condition("Ready", "False", "Terminating",
      "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR");

  private final ApiClient client;
  private final InstantSource clock;
  private final Lister<ServiceCIDR> serviceCidrs;
  private final Lister<IPAddress> addresses;

  public ServiceCidrController(ControllerContext context) {
    this.client = context.client();
    this.clock = context.clock();
    this.serviceCidrs = context.informers().of(ServiceCIDR.TYPE);
    this.addresses = context.informers().of(IPAddress.TYPE);
  }

  @Override
  public String name() {
    return "service-cidr";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(ServiceCIDR.TYPE, changed -> Stream.concat(Stream.of(ObjectKey.of(changed)), deleting()));
    sources.on(IPAddress.TYPE, _ -> deleting());
  }

  private Stream<ObjectKey> deleting() {
    return serviceCidrs.all().stream().filter(ServiceCIDR::isDeleting).map(ObjectKey::of);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    return serviceCidrs.get(key).map(this::reconcile).orElse(Outcome.SETTLED);
  }

  private Outcome reconcile(ServiceCIDR serviceCidr) {
    boolean isProtected = serviceCidr.metadata().finalizers().contains(FINALIZER);
    if (!serviceCidr.isDeleting()) {
      writeCondition(isProtected ? serviceCidr : setFinalizer(serviceCidr, true), READY);
    } else if (isNeeded(serviceCidr)) {
      writeCondition(serviceCidr, TERMINATING);
    } else if (isProtected) {
      var deleted = serviceCidr.metadata().deletionTimestamp().orElseThrow();
      var left = Duration.between(clock.instant(), deleted.plus(GRACE));
      if (left.isPositive()) {
        return Outcome.checkAgainAfter(left);
      }
      setFinalizer(serviceCidr, false);
    }
    return Outcome.SETTLED;
  }

  /** Whether a Service has an address in it that no remaining ServiceCIDR covers. */
  private boolean isNeeded(ServiceCIDR serviceCidr) {
    var own = ServiceCidrs.networks(serviceCidr);
    var remaining = serviceCidrs.all().stream().filter(other -> !other.isDeleting())
        .flatMap(other -> ServiceCidrs.networks(other).stream()).toList();
    return addresses.all().stream().filter(ServiceCidrs::isAllocated).map(IPAddress::name)
        .anyMatch(address -> covers(own, address) && !covers(remaining, address));
  }

  private static boolean covers(List<IpNetwork> networks, String address) {
    return networks.stream().anyMatch(network -> network.hasHost(address));
  }

  private ServiceCIDR setFinalizer(ServiceCIDR serviceCidr, boolean wanted) {
    var changed = serviceCidr.copy();
    var finalizers = changed.editMetadata().editFinalizers();
    finalizers.remove(FINALIZER);
    if (wanted) {
      finalizers.add(FINALIZER);
    }
    changed.metadata().omitEmpty();
    return client.update(ServiceCIDR.TYPE, changed);
  }

  private void writeCondition(ServiceCIDR serviceCidr, Condition condition) {
    if (serviceCidr.status().condition(condition.type())
        .filter(known -> known.status().equals(condition.status())).isEmpty()) {
      var changed = serviceCidr.copy();
      Conditions.put(changed.editStatus(), condition, clock.instant());
      client.updateStatus(ServiceCIDR.TYPE, changed);
    }
  }
}
