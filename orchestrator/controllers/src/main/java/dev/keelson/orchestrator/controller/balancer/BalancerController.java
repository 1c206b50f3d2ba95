package dev.keelson.orchestrator.controller.balancer;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.core.v1.LoadBalancerIngress;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceStatus;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.value.IpSyntax;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Allocates IP addresses for services of type LoadBalancer. Runs on a single ControlLoop worker. */
public final class BalancerController implements Controller {
  /** Marks addresses that our nodes must announce, as there may be other load balancers. */
  static final String ANNOUNCED = "keelson.dev/Announced";

  /** The retry interval after allocation fails, because only other services can free an address. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private final ApiClient client;
  private final EventRecorder events;
  private final Lister<Service> services;
  private final InstantSource clock;
  private final AddressPool pool;

  /** The addresses allocated to each service, which the informer may not show yet. */
  private final Map<ObjectKey, List<String>> allocated = new HashMap<>();

  /** @param pool the addresses to allocate; if empty, all services are left to another load balancer */
  public BalancerController(ControllerContext context, AddressPool pool) {
    this.client = context.client();
    this.events = context.events();
    this.services = context.informers().of(Service.TYPE);
    this.clock = context.clock();
    this.pool = pool;
  }

  @Override
  public String name() {
    return "service-lb";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Service.TYPE);
  }

  /** Uses one worker, because two could allocate the same address. */
  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var found = services.get(key);
    if (found.isEmpty() || !wantsAddress(found.get()) || pool.isEmpty()) {
      allocated.remove(key);
      found.filter(service -> service.status().isTrue(ANNOUNCED)).ifPresent(service -> writeStatus(service, List.of()));
      return Outcome.SETTLED;
    }
    var service = found.get();
    var present = addresses(service);
    if (!present.isEmpty() && !service.status().isTrue(ANNOUNCED)) {
      return Outcome.SETTLED; // allocated by another load balancer
    }
    var wanted = choose(service, present, taken(key));
    if (wanted.isEmpty()) {
      events.record(service, EventType.WARNING, "AllocationFailed",
          "Failed to allocate IP for \"%s\": no available IPs".formatted(key));
      if (!present.isEmpty()) {
        writeStatus(service, List.of());
      }
      return Outcome.checkAgainAfter(RETRY_DELAY);
    }
    allocated.put(key, wanted);
    if (!wanted.equals(present)) {
      writeStatus(service, wanted);
      events.record(service, EventType.NORMAL, "IPAllocated", "Assigned IP " + String.join(", ", wanted));
    }
    return Outcome.SETTLED;
  }

  private static boolean wantsAddress(Service service) {
    var spec = service.spec();
    return spec.type() == ServiceType.LOAD_BALANCER && spec.loadBalancerClass().orElse("").isEmpty()
        && !service.isDeleting();
  }

  private static List<String> addresses(Service service) {
    return service.status().loadBalancer().ingress().stream()
        .flatMap(ingress -> IpSyntax.parse(ingress.ip()).stream()).map(IpSyntax::text).toList();
  }

  private Set<String> taken(ObjectKey key) {
    var taken = new HashSet<String>();
    services.all().stream().filter(service -> !ObjectKey.of(service).equals(key))
        .forEach(service -> taken.addAll(addresses(service)));
    allocated.forEach((owner, addresses) -> {
      if (!owner.equals(key)) {
        taken.addAll(addresses);
      }
    });
    return taken;
  }

  /** Chooses an address per IP family: the requested one, else the current one, else a free one. */
  private List<String> choose(Service service, List<String> present, Set<String> taken) {
    var families = service.spec().ipFamilies();
    var wantedFamilies = families.isEmpty() ? List.of(IPFamily.IPV4) : families;
    Predicate<String> isUsable = address ->
        wantedFamilies.contains(family(address)) && pool.contains(address) && !taken.contains(address);
    var requested = IpSyntax.parse(service.spec().loadBalancerIP()).map(IpSyntax::text);
    if (requested.filter(isUsable.negate()).isPresent()) {
      return List.of();
    }
    return wantedFamilies.stream().flatMap(family -> Stream.concat(requested.stream(), present.stream())
        .filter(isUsable).filter(address -> family(address) == family).findFirst()
        .or(() -> pool.firstFree(family == IPFamily.IPV6, taken)).stream()).toList();
  }

  private static IPFamily family(String address) {
    return IpSyntax.isV6(address) ? IPFamily.IPV6 : IPFamily.IPV4;
  }

  private void writeStatus(Service service, List<String> addresses) {
    var status = ServiceStatus.empty().setConditions(service.status().copy().conditions());
    var ingress = status.editLoadBalancer().editIngress();
    addresses.forEach(address -> ingress.add(LoadBalancerIngress.empty().setIp(address)));
    Conditions.put(status, new Condition(ANNOUNCED, addresses.isEmpty() ? "False" : "True", "AddressFromPool", ""),
        clock.instant());
    var body = Service.empty().setMetadata(ObjectMeta.empty().setUid(service.uid())).setStatus(status);
    client.patch(Service.TYPE, ObjectKey.of(service), Patch.merge(body).status());
  }
}
