package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.UpdateBatcher;
import dev.keelson.orchestrator.controller.endpoint.SlicePlan.Writes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.SliceLabels;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Maintains the EndpointSlices of services with a selector. Runs on ControlLoop workers. */
public final class EndpointSliceController implements Controller {
  /** kube-controller-manager's --max-endpoints-per-slice. */
  private static final int ENDPOINTS_PER_SLICE_MAX = 100;

  /** The fallback delay while the cache lacks this controller's writes. Normally the watch event comes first. */
  private static final Duration CACHE_RECHECK = Duration.ofSeconds(1);

  private final Lister<Service> services;
  private final Lister<Pod> pods;
  private final UpdateBatcher batcher;
  private final Lister<Node> nodes;
  private final ServiceHints hints;
  private final SliceWriter slices;
  /** The Services whose hints depend on all nodes. */
  private final Set<ObjectKey> topologyAware = ConcurrentHashMap.newKeySet();

  public EndpointSliceController(ControllerContext context) {
    this.services = context.informers().of(Service.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
    this.batcher = new UpdateBatcher(context.clock());
    this.nodes = context.informers().of(Node.TYPE);
    this.hints = new ServiceHints(nodes::all, context.events());
    this.slices = new SliceWriter(context.client(), context.informers().of(EndpointSlice.TYPE), context.clock(),
        SliceLabels.CONTROLLER);
  }

  @Override
  public String name() {
    return "endpointslice";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Service.TYPE, (before, after) -> {
      var key = ObjectKey.of(after.or(() -> before).orElseThrow());
      if (after.filter(ServiceHints::isTopologyAware).isPresent()) {
        topologyAware.add(key);
      } else {
        topologyAware.remove(key);
      }
      sources.enqueue(key);
    });
    sources.on(Pod.TYPE, new PodListener(sources, services, batcher, true));
    batcher.on(sources, EndpointSlice.TYPE, slice -> slices.isManaged(slice)
        ? Stream.of(new ObjectKey(slice.namespace(), SliceWriter.serviceName(slice))) : Stream.empty());
    sources.on(Node.TYPE, (before, after) -> {
      if (!before.map(SliceEndpoints::zone).equals(after.map(SliceEndpoints::zone))) {
        Stream.of(before, after).flatMap(Optional::stream).flatMap(this::servicesOn).distinct()
            .forEach(sources::enqueue);
      }
      if (!before.map(ZoneShares::relevantFields).equals(after.map(ZoneShares::relevantFields))) {
        topologyAware.forEach(sources::enqueue);
      }
    });
  }

  private Stream<ObjectKey> servicesOn(Node node) {
    return pods.onNode(node.name()).stream().flatMap(pod -> Backends.servicesOf(pod, services));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var service = services.get(key);
    if (service.isEmpty()) {
      // The garbage collector deletes its slices.
      slices.forget(key);
      return Outcome.SETTLED;
    }
    if (!Backends.usesSelector(service.get()) || service.get().isDeleting()) {
      return Outcome.SETTLED;
    }
    if (!slices.isUpToDate(key)) {
      return Outcome.checkAgainAfter(CACHE_RECHECK);
    }
    syncSlices(key, service.get());
    return Outcome.SETTLED;
  }

  private void syncSlices(ObjectKey key, Service service) {
    var template = SliceTemplate.of(service, SliceLabels.CONTROLLER, Backends.isHeadless(service));
    var selected = Backends.selected(service, pods).stream().filter(pod -> hasNode(service, pod)).toList();
    var existing = slices.of(key);
    var families = Family.of(service);
    for (var family : Family.values()) {
      var own = existing.stream().filter(slice -> slice.addressType() == family.addressType()).toList();
      if (!families.contains(family)) {
        slices.write(key, new Writes(List.of(), List.of(), own));
        continue;
      }
      var desired = SliceEndpoints.of(service, selected, family, this::zone);
      hints.put(service, family, desired.values().stream().flatMap(List::stream).toList(), own);
      slices.write(key,
          stampTriggerTime(SlicePlan.of(template, family, ENDPOINTS_PER_SLICE_MAX, desired, own), service, selected));
    }
  }

  /** Whether to include the pod. A pod on a deleted node cannot serve, although its object may linger. */
  private boolean hasNode(Service service, Pod pod) {
    return Backends.publishesUnready(service) || nodes.get(ObjectKey.of(pod.spec().nodeName())).isPresent();
  }

  private String zone(String node) {
    return nodes.get(ObjectKey.of(node)).map(SliceEndpoints::zone).orElse("");
  }

  private static Writes stampTriggerTime(Writes writes, Service service, List<Pod> pods) {
    Stream.concat(writes.creates().stream(), writes.updates().stream())
        .forEach(slice -> TriggerTime.annotate(slice, service, pods));
    return writes;
  }
}
