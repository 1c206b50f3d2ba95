package dev.keelson.orchestrator.controller.servicecidr;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ServiceCidrs;
import dev.keelson.orchestrator.value.IpNetwork;
import dev.keelson.orchestrator.value.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** Reports whether a ServiceCIDR is ready, and keeps a deleted one while Services depend on it. */
public final class ServiceCidrController implements Controller {
  private static final String FINALIZER = "networking.k8s.io/service-cidr-finalizer";

  /** Time for all API servers to see the deletion and stop allocating from the range, as in Kubernetes. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  private static final Condition READY = new Condition("Ready", "True", "", "Kubernetes Service CIDR is ready");
  private static final Condition TERMINATING = new Condition("Ready", "False", "Terminating",
      "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR");

  private final ApiClient client;
  private final InstantSource clock;
  private final Indexer serviceCidrs;
  private final Indexer addresses;

  public ServiceCidrController(ControllerContext context) {
    this.client = context.client();
    this.clock = context.clock();
    this.serviceCidrs = context.informers().of(ResourceTypes.SERVICE_CIDRS);
    this.addresses = context.informers().of(ResourceTypes.IP_ADDRESSES);
  }

  @Override
  public String name() {
    return "service-cidr";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(ResourceTypes.SERVICE_CIDRS, changed -> Stream.concat(Stream.of(ObjectKey.of(changed)), deleting()));
    sources.on(ResourceTypes.IP_ADDRESSES, _ -> deleting());
  }

  private Stream<ObjectKey> deleting() {
    return serviceCidrs.all().stream().filter(Metadata::isDeleting).map(ObjectKey::of);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    return serviceCidrs.get(key).map(this::reconcile).orElse(Outcome.SETTLED);
  }

  private Outcome reconcile(ObjectNode serviceCidr) {
    boolean isProtected = Metadata.finalizers(serviceCidr).contains(FINALIZER);
    if (!Metadata.isDeleting(serviceCidr)) {
      report(isProtected ? serviceCidr : protect(serviceCidr, true), READY);
    } else if (isNeeded(serviceCidr)) {
      report(serviceCidr, TERMINATING);
    } else if (isProtected) {
      var deleted = Instant.parse(Metadata.text(serviceCidr, "deletionTimestamp"));
      var left = Duration.between(clock.instant(), deleted.plus(GRACE));
      if (left.isPositive()) {
        return Outcome.checkAgainAfter(left);
      }
      protect(serviceCidr, false);
    }
    return Outcome.SETTLED;
  }

  /** Whether a Service has an address in it that no remaining ServiceCIDR covers. */
  private boolean isNeeded(ObjectNode serviceCidr) {
    var own = ServiceCidrs.networks(serviceCidr);
    var remaining = serviceCidrs.all().stream().filter(other -> !Metadata.isDeleting(other))
        .flatMap(other -> ServiceCidrs.networks(other).stream()).toList();
    return addresses.all().stream().filter(ServiceCidrs::isAllocated).map(Metadata::name)
        .anyMatch(address -> covers(own, address) && !covers(remaining, address));
  }

  private static boolean covers(List<IpNetwork> networks, String address) {
    return networks.stream().anyMatch(network -> network.hasHost(address));
  }

  private ObjectNode protect(ObjectNode serviceCidr, boolean wanted) {
    var finalizers = Metadata.finalizers(serviceCidr);
    finalizers.remove(FINALIZER);
    if (wanted) {
      finalizers.add(FINALIZER);
    }
    var changed = serviceCidr.deepCopy();
    Metadata.finalizers(changed, finalizers);
    return client.update(ResourceTypes.SERVICE_CIDRS, changed);
  }

  private void report(ObjectNode serviceCidr, Condition condition) {
    if (Conditions.find(serviceCidr, condition.type())
        .filter(known -> known.path("status").asText("").equals(condition.status())).isEmpty()) {
      var changed = serviceCidr.deepCopy();
      Conditions.put(changed.withObjectProperty("status"), condition, Times.seconds(clock.instant()));
      client.updateStatus(ResourceTypes.SERVICE_CIDRS, changed);
    }
  }
}
