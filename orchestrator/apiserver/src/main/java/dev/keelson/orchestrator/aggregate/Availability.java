package dev.keelson.orchestrator.aggregate;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.discovery.AggregatedVersion;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.openapi.AggregatedDocument;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;
import dev.keelson.orchestrator.types.apiregistration.v1.APIServiceCondition;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.meta.v1.APIResourceList;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.webhook.ServiceAddress;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly reads discovery from the aggregated servers, and reports in their APIServices whether they respond. The
 * worker "availability" runs the rounds, and is idle while there are no such servers. A request may check one server on
 * its own thread.
 */
public final class Availability implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Availability.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String GROUP = "apiregistration.k8s.io";
  private static final String PLURAL = "apiservices";
  private static final User SELF = new User("system:kube-aggregator", "", List.of("system:masters"), Map.of());

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);
  private static final int ENDPOINTS_TRIED_MAX = 5;
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

  /** The interval while a server is not responding, usually because it is starting. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final Aggregator aggregator;
  private final Lookup lookup;
  private final InstantSource clock;
  private final List<AggregatedVersion> own;
  private final AtomicReference<List<AggregatedVersion>> served;

  private final Map<GroupVersion, Result> results = new ConcurrentHashMap<>();
  private final AtomicLong checks = new AtomicLong();
  /** The OpenAPI documents. Only the periodic checks write this map. */
  private final Map<GroupVersion, AggregatedDocument> documents = new ConcurrentSkipListMap<>(
      Comparator.comparing(GroupVersion::toString));

  private final AvailabilityMetrics metrics = new AvailabilityMetrics();
  private final Worker worker;

  /**
   * The result of a check.
   *
   * @param number the sequence number, in the order in which the checks began
   */
  private record Result(long number, APIResourceList resources) {}

  /** @param own the group versions that this server serves outside its registry, unless an APIService overrides them */
  public Availability(Aggregator aggregator, List<AggregatedVersion> own, Lookup lookup, InstantSource clock) {
    this.own = List.copyOf(own);
    this.served = new AtomicReference<>(this.own);
    this.aggregator = aggregator;
    this.lookup = lookup;
    this.clock = clock;
    this.worker = Workers.SYSTEM.named("availability").start(this::round);
    aggregator.onFailure(worker::wake);
  }

  /** Must be called when APIServices have changed. New ones are registered at once, before their first check. */
  public void onServicesChanged() {
    publish();
    worker.wake();
  }

  /** Must be called when an APIService's status has changed: another API server may have reached its server first. */
  public void onStatusChanged(APIService service) {
    var spec = service.spec();
    var version = new GroupVersion(spec.group(), spec.version());
    if (service.status().isTrue("Available") && aggregator.has(version) && !isAvailable(version)) {
      worker.wake();
    }
  }

  private synchronized void publish() {
    results.keySet().removeIf(version -> !aggregator.has(version));
    var now = Stream.concat(
        own.stream().filter(each -> !aggregator.has(each.version())),
        aggregator.registrations().stream().map(each -> each.serving(lastResources(each.version())))).toList();
    if (!now.equals(served.get())) {
      served.set(now);
    }
  }

  private APIResourceList lastResources(GroupVersion version) {
    var result = results.get(version);
    return result == null ? APIResourceList.ABSENT : result.resources();
  }

  /** Whether the server of this version passed its last check. */
  boolean isAvailable(GroupVersion version) {
    return lastResources(version).resources().json().isArray();
  }

  /**
   * Checks one server on the caller's thread. The next round, which is due within a second, writes its condition.
   *
   * @throws Refusal that says why the server cannot be reached
   */
  boolean checkNow(Registration registration) {
    long number = checks.incrementAndGet();
    try {
      record(registration, number, discover(registration));
    } catch (IOException | CallFailed _) {
      return false;
    }
    return isAvailable(registration.version());
  }

  /** Returns false, and changes nothing, if a check that began later has ended first. */
  private boolean record(Registration registration, long number, APIResourceList resources) {
    var latest = results.merge(registration.version(), new Result(number, resources),
        (known, found) -> known.number() > found.number() ? known : found);
    publish();
    return latest.number() == number;
  }

  /** Returns the resources of aggregated servers, as a new list instance after each change. */
  public List<AggregatedVersion> served() {
    return served.get();
  }

  /** Returns the OpenAPI documents of aggregated servers, including unavailable ones. */
  public List<AggregatedDocument> documents() {
    return List.copyOf(documents.values());
  }

  public List<Family> families() {
    return metrics.families(() -> lookup.list(GROUP, PLURAL, "").stream().map(Metadata::name).toList());
  }

  private Next round() {
    boolean allAvailable = check();
    return aggregator.registrations().isEmpty() ? Next.idle()
        : Next.after(allAvailable ? CHECK_INTERVAL : RETRY_INTERVAL);
  }

  /** Checks all servers at the same time, so that one that hangs delays no other. Returns whether all are available. */
  private boolean check() {
    aggregator.renew();
    documents.keySet().removeIf(version -> !aggregator.has(version));
    metrics.retain(aggregator.registrations().stream().map(Registration::name).collect(Collectors.toSet()));
    var allAvailable = new AtomicBoolean(true);
    try (var threads = Threads.executor("availability-check")) {
      aggregator.registrations().forEach(registration -> threads.execute(() -> {
        if (!check(registration)) {
          allAvailable.set(false);
        }
      }));
    }
    return allAvailable.get();
  }

  /** Updates discovery before the condition, because clients wait for the condition and then read discovery. */
  private boolean check(Registration registration) {
    long number = checks.incrementAndGet();
    var resources = APIResourceList.ABSENT;
    var condition = new Condition(true, "Passed", "all checks passed");
    try {
      resources = resources(registration);
    } catch (Unavailable why) {
      condition = why.condition;
    } catch (RuntimeException failed) {
      LOG.warn("Failed to check APIService {}; will retry: {}", registration.name(), failed.toString());
      return false;
    }
    if (!record(registration, number, resources)) {
      return false;
    }
    metrics.recordCheck(registration.name(), condition.available(), condition.reason());
    writeCondition(registration.name(), condition);
    boolean available = isAvailable(registration.version());
    if (available) {
      fetchOpenApi(registration);
    }
    return available;
  }

  private APIResourceList resources(Registration registration) throws Unavailable {
    var service = Registration.service(registration.spec());
    var namespace = service.namespace();
    var name = service.name();
    if (lookup.find(Service.TYPE, namespace, name).isEmpty()) {
      throw new Unavailable("ServiceNotFound", "service/%s in \"%s\" is not present".formatted(name, namespace));
    }
    try {
      return discover(registration);
    } catch (IOException | Refusal failure) {
      throw new Unavailable("FailedDiscoveryCheck", "failing or missing response from %s/apis/%s: %s".formatted(
          ServiceAddress.displayUrl(service).replaceFirst("/$", ""), registration.version(), failure.getMessage()));
    } catch (CallFailed noEndpoints) {
      throw new Unavailable("MissingEndpoints",
          "endpoints for service/%s in \"%s\" have no addresses".formatted(name, namespace));
    }
  }

  private APIResourceList discover(Registration registration) throws CallFailed, IOException {
    return APIResourceList.of(JSON.readTree(read(registration, "/apis/" + registration.version())));
  }

  /** Reads a path from the first endpoint that responds. */
  private byte[] read(Registration registration, String path) throws CallFailed, IOException {
    var destinations = registration.destinations(lookup, path).stream().limit(ENDPOINTS_TRIED_MAX).iterator();
    while (true) {
      try {
        return registration.relay().read(destinations.next(), SELF, RESPONSE_TIMEOUT);
      } catch (IOException | Refusal failure) {
        if (!destinations.hasNext()) {
          throw failure;
        }
      }
    }
  }

  private void fetchOpenApi(Registration registration) {
    var version = registration.version();
    OpenApiFetcher.fetch(version, path -> {
      try {
        return read(registration, path);
      } catch (CallFailed noEndpoints) {
        throw new IOException(noEndpoints);
      }
    }, Optional.ofNullable(documents.get(version))).ifPresent(now -> documents.put(version, now));
  }

  private void writeCondition(String name, Condition condition) {
    try {
      lookup.updateStatus(GROUP, PLURAL, "", name, service -> {
        condition.write(APIService.of(service), clock.instant());
        return service;
      });
    } catch (RuntimeException lost) {
      LOG.debug("Failed to update the condition of APIService {}; will retry", name, lost);
    }
  }

  /** The Available condition; its transition time changes only with its status. */
  private record Condition(boolean available, String reason, String message) {
    void write(APIService service, Instant now) {
      var conditions = service.editStatus().editConditions();
      var condition = conditions.find("Available").orElseGet(APIServiceCondition::empty);
      if (condition.isEmpty()) {
        conditions.add(condition);
      }
      var status = available ? "True" : "False";
      if (!condition.status().equals(status)) {
        condition.setLastTransitionTime(now);
      }
      condition.setType("Available").setStatus(status).setReason(reason).setMessage(message);
    }
  }

  private static final class Unavailable extends Exception {
    private final transient Condition condition;

    Unavailable(String reason, String message) {
      super(message);
      this.condition = new Condition(false, reason, message);
    }
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
