package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.UpdateBatcher;
import dev.keelson.orchestrator.controller.endpoint.EndpointsPlan.Subsets;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.stream.Stream;

/** Maintains the Endpoints of services with a selector. Runs on ControlLoop workers. */
public final class EndpointsController implements Controller {
  private static final String HEADLESS = "service.kubernetes.io/headless";
  private static final String MANAGED_BY = "endpoints.kubernetes.io/managed-by";
  private static final String OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity";

  private final ApiClient client;
  private final Lister<Service> services;
  private final Lister<Pod> pods;
  private final UpdateBatcher batcher;
  private final Lister<Endpoints> endpoints;

  public EndpointsController(ControllerContext context) {
    this.client = context.client();
    this.services = context.informers().of(Service.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
    this.batcher = new UpdateBatcher(context.clock());
    this.endpoints = context.informers().of(Endpoints.TYPE);
  }

  @Override
  public String name() {
    return "endpoints";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Service.TYPE);
    // Endpoints without a service belong to somebody else, unless their service was deleted while this controller was
    // not running.
    batcher.on(sources, Endpoints.TYPE, object -> Stream.of(ObjectKey.of(object))
        .filter(key -> services.get(key).isPresent() || TriggerTime.isAnnotated(object)));
    sources.on(Pod.TYPE, new PodListener(sources, services, batcher, false));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var service = services.get(key);
    if (service.isEmpty()) {
      endpoints.get(key).ifPresent(_ -> delete(key));
    } else if (Backends.usesSelector(service.get())) {
      syncEndpoints(key, service.get());
    }
    return Outcome.SETTLED;
  }

  private void delete(ObjectKey key) {
    client.deleteIfExists(Endpoints.TYPE, key, Deletion.background());
  }

  private void syncEndpoints(ObjectKey key, Service service) {
    var selected = Backends.selected(service, pods);
    var current = endpoints.get(key);
    var desired = desired(current.orElse(Endpoints.ABSENT).copy(), service, EndpointsPlan.subsets(service, selected));
    if (current.isPresent() && desired.sameAs(current.get())) {
      return;
    }
    TriggerTime.annotate(desired, service, selected);
    if (current.isPresent()) {
      client.update(Endpoints.TYPE, desired);
    } else {
      create(key, desired);
    }
  }

  private static Endpoints desired(Endpoints endpoints, Service service, Subsets subsets) {
    var metadata = endpoints.editMetadata().setName(service.name()).setNamespace(service.namespace());
    var labels = metadata.setLabels(service.metadata().labels()).editLabels();
    if (Backends.isHeadless(service)) {
      labels.put(HEADLESS, "");
    } else {
      labels.remove(HEADLESS);
    }
    labels.put(MANAGED_BY, "endpoint-controller");
    endpoints.setSubsets(subsets.items()).omitEmpty();
    if (subsets.truncated()) {
      metadata.editAnnotations().put(OVER_CAPACITY, "truncated");
    } else {
      metadata.annotations().remove(OVER_CAPACITY);
    }
    return endpoints;
  }

  /** Creates the Endpoints, and ignores the rejection in a terminating namespace. */
  private void create(ObjectKey key, Endpoints desired) {
    try {
      client.create(Endpoints.TYPE, key.namespace(), desired);
    } catch (Refusal refusal) {
      if (!refusal.isNamespaceTerminating()) {
        throw refusal;
      }
    }
  }
}
