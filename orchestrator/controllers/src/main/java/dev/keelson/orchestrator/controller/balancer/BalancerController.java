package dev.keelson.orchestrator.controller.balancer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Times;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Allocates addresses for services of type LoadBalancer ({@code status.loadBalancer.ingress}). */
public final class BalancerController implements Controller {
  /** Marks addresses that our nodes must announce, as there may be other load balancers. */
  static final String ANNOUNCED = "keelson.dev/Announced";

  /** Only another service's end frees addresses. */
  private static final Duration UNTIL_OTHERS_LEAVE = Duration.ofSeconds(10);

  private final ApiClient client;
  private final EventRecorder events;
  private final Indexer services;
  private final InstantSource clock;
  private final AddressPool pool;

  /** What each service has, as this has decided: the informer may not know it yet. There is one worker. */
  private final Map<ObjectKey, List<String>> given = new HashMap<>();

  /** @param pool without addresses, all services are left to another load balancer */
  public BalancerController(ControllerContext context, AddressPool pool) {
    this.client = context.client();
    this.events = context.events();
    this.services = context.informers().of(ResourceTypes.SERVICES);
    this.clock = context.clock();
    this.pool = pool;
  }

  @Override
  public String name() {
    return "service-lb";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceTypes.SERVICES);
  }

  /** Two workers could give one address twice. */
  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var found = services.get(key);
    if (found.isEmpty() || !wantsAddress(found.get()) || pool.isEmpty()) {
      given.remove(key);
      found.filter(service -> Conditions.isTrue(service, ANNOUNCED)).ifPresent(service -> write(service, List.of()));
      return Outcome.SETTLED;
    }
    var service = found.get();
    var present = addresses(service);
    if (!present.isEmpty() && !Conditions.isTrue(service, ANNOUNCED)) {
      return Outcome.SETTLED; // another balancer's
    }
    var wanted = choose(service, present, taken(key));
    if (wanted.isEmpty()) {
      events.record(service, EventType.WARNING, "AllocationFailed",
          "Failed to allocate IP for \"%s\": no available IPs".formatted(key));
      if (!present.isEmpty()) {
        write(service, List.of());
      }
      return Outcome.checkAgainAfter(UNTIL_OTHERS_LEAVE);
    }
    given.put(key, wanted);
    if (!wanted.equals(present)) {
      write(service, wanted);
      events.record(service, EventType.NORMAL, "IPAllocated", "Assigned IP " + String.join(", ", wanted));
    }
    return Outcome.SETTLED;
  }

  private static boolean wantsAddress(ObjectNode service) {
    var spec = service.path("spec");
    return spec.path("type").asText("").equals("LoadBalancer") && spec.path("loadBalancerClass").asText("").isEmpty()
        && !service.path("metadata").has("deletionTimestamp");
  }

  private static List<String> addresses(ObjectNode service) {
    return service.path("status").path("loadBalancer").path("ingress").valueStream()
        .flatMap(ingress -> IpSyntax.parse(ingress.path("ip").asText("")).stream()).map(IpSyntax::text).toList();
  }

  private Set<String> taken(ObjectKey key) {
    var taken = new HashSet<String>();
    services.all().stream().filter(service -> !ObjectKey.of(service).equals(key))
        .forEach(service -> taken.addAll(addresses(service)));
    given.forEach((owner, addresses) -> {
      if (!owner.equals(key)) {
        taken.addAll(addresses);
      }
    });
    return taken;
  }

  /** One of each family that it has: what it asks for, has already, or may have. */
  private List<String> choose(ObjectNode service, List<String> present, Set<String> taken) {
    var families = service.path("spec").path("ipFamilies").valueStream().map(JsonNode::asText).toList();
    var known = families.isEmpty() ? List.of("IPv4") : families;
    Predicate<String> possible = address ->
        known.contains(family(address)) && pool.contains(address) && !taken.contains(address);
    var asked = IpSyntax.parse(service.path("spec").path("loadBalancerIP").asText("")).map(IpSyntax::text);
    if (asked.filter(possible.negate()).isPresent()) {
      return List.of();
    }
    return known.stream().flatMap(family -> Stream.concat(asked.stream(), present.stream()).filter(possible)
        .filter(address -> family(address).equals(family)).findFirst()
        .or(() -> pool.free(family.equals("IPv6"), taken)).stream()).toList();
  }

  private static String family(String address) {
    return IpSyntax.isV6(address) ? "IPv6" : "IPv4";
  }

  private void write(ObjectNode service, List<String> addresses) {
    var status = JsonNodeFactory.instance.objectNode();
    status.set("conditions", service.path("status").path("conditions").deepCopy());
    if (!status.path("conditions").isArray()) {
      status.putArray("conditions");
    }
    var ingress = status.putObject("loadBalancer").putArray("ingress");
    addresses.forEach(address -> ingress.addObject().put("ip", address));
    Conditions.put(status, new Condition(ANNOUNCED, addresses.isEmpty() ? "False" : "True", "AddressFromPool", ""),
        Times.seconds(clock.instant()));
    var body = JsonNodeFactory.instance.objectNode();
    body.putObject("metadata").put("uid", service.path("metadata").path("uid").asText());
    body.set("status", status);
    client.patch(ResourceTypes.SERVICES, ObjectKey.of(service), Patch.merge(body).status());
  }
}
