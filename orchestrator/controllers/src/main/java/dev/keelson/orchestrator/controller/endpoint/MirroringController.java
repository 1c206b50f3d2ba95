package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.endpoint.SlicePlan.Writes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Mirrors the Endpoints of selectorless services to slices, which proxies read. Runs on ControlLoop workers. */
public final class MirroringController implements Controller {
  private static final String NAME = "endpointslicemirroring-controller.k8s.io";
  private static final int ENDPOINTS_PER_SLICE_MAX = 1_000;
  private static final Duration CACHE_RECHECK = Duration.ofSeconds(1);

  private final Lister<Service> services;
  private final Lister<Endpoints> endpoints;
  private final SliceWriter slices;

  public MirroringController(ControllerContext context) {
    this.services = context.informers().of(Service.TYPE);
    this.endpoints = context.informers().of(Endpoints.TYPE);
    this.slices = new SliceWriter(context.client(), context.informers().of(EndpointSlice.TYPE), context.clock(), NAME);
  }

  @Override
  public String name() {
    return "endpointslice-mirroring";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Endpoints.TYPE);
    sources.onEach(Service.TYPE);
    sources.on(EndpointSlice.TYPE, slice -> slices.isManaged(slice)
        ? Stream.of(new ObjectKey(slice.namespace(), SliceWriter.serviceName(slice))) : Stream.empty());
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    if (!slices.isUpToDate(key)) {
      return Outcome.checkAgainAfter(CACHE_RECHECK);
    }
    var existing = slices.of(key);
    var source = endpoints.get(key).filter(MirrorPlan::isMirrored)
        .filter(_ -> services.get(key).filter(service -> service.spec().selector().isEmpty()).isPresent());
    if (source.isEmpty()) {
      slices.write(key, new Writes(List.of(), List.of(), existing));
      slices.forget(key);
      return Outcome.SETTLED;
    }
    var template = SliceTemplate.of(source.get(), NAME, false);
    for (var family : Family.values()) {
      slices.write(key, writes(template, family, source.get(), existing));
    }
    return Outcome.SETTLED;
  }

  private static Writes writes(SliceTemplate template, Family family, Endpoints source, List<EndpointSlice> existing) {
    var own = existing.stream().filter(slice -> slice.addressType() == family.addressType()).toList();
    var desired = MirrorPlan.endpoints(source, family);
    return desired.isEmpty() ? new Writes(List.of(), List.of(), own)
        : SlicePlan.of(template, family, ENDPOINTS_PER_SLICE_MAX, desired, own);
  }
}
