package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.endpoint.SlicePlan.Writes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.SliceLabels;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** Reads and writes the slices of one controller. The controller's workers share one instance. */
final class SliceWriter {
  private final ApiClient client;
  private final Lister<EndpointSlice> slices;
  private final SliceExpectations sliceExpectations;
  private final String controller;

  SliceWriter(ApiClient client, Lister<EndpointSlice> slices, InstantSource clock, String controller) {
    this.client = client;
    this.slices = slices;
    this.sliceExpectations = new SliceExpectations(slices, clock);
    this.controller = controller;
  }

  /** Returns the cached slices of a service, which may be stale unless {@link #isUpToDate}. */
  List<EndpointSlice> of(ObjectKey service) {
    return slices.labelled(service.namespace(),
        Map.of(SliceLabels.MANAGED_BY, controller, SliceLabels.SERVICE_NAME, service.name()));
  }

  boolean isManaged(EndpointSlice slice) {
    return slice.label(SliceLabels.MANAGED_BY).equals(controller);
  }

  static String serviceName(EndpointSlice slice) {
    return slice.label(SliceLabels.SERVICE_NAME);
  }

  boolean isUpToDate(ObjectKey service) {
    return sliceExpectations.allObserved(service);
  }

  void forget(ObjectKey service) {
    sliceExpectations.forget(service);
  }

  void write(ObjectKey service, Writes writes) {
    for (var slice : writes.creates()) {
      try {
        sliceExpectations.expect(service, client.create(EndpointSlice.TYPE, service.namespace(), slice));
      } catch (Refusal refusal) {
        if (refusal.isNamespaceTerminating()) {
          return;
        }
        throw refusal;
      }
    }
    writes.updates().forEach(slice -> sliceExpectations.expect(service, client.update(EndpointSlice.TYPE, slice)));
    writes.deletes().forEach(slice -> delete(service, slice));
  }

  private void delete(ObjectKey service, EndpointSlice slice) {
    var key = ObjectKey.of(slice);
    client.deleteIfExists(EndpointSlice.TYPE, key, Deletion.background().ifUid(slice.uid()));
    sliceExpectations.forget(service, key);
  }
}
