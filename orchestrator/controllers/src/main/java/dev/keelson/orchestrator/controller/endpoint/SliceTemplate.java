package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.SliceLabels;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The common properties of all slices of one owner.
 *
 * @param owner a Service, or the Endpoints that are mirrored
 * @param labels the labels of every slice
 */
record SliceTemplate(ApiObject owner, Map<String, String> labels) {
  static final String HEADLESS = "service.kubernetes.io/headless";
  private static final Set<String> RESERVED_LABELS = Set.of(SliceLabels.SERVICE_NAME, SliceLabels.MANAGED_BY, HEADLESS);

  /** Combines the owner's labels with the controller's own. */
  static SliceTemplate of(ApiObject owner, String controller, boolean headless) {
    var labels = new LinkedHashMap<String, String>();
    labels.put(SliceLabels.MANAGED_BY, controller);
    labels.put(SliceLabels.SERVICE_NAME, owner.name());
    for (var label : owner.metadata().labels().entrySet()) {
      if (!RESERVED_LABELS.contains(label.getKey())) {
        labels.put(label.getKey(), label.getValue());
      }
    }
    if (headless) {
      labels.put(HEADLESS, "");
    }
    return new SliceTemplate(owner, labels);
  }

  /** A new slice without endpoints; the server completes its name. */
  EndpointSlice newSlice(Family family, List<ResolvedPort> ports) {
    return EndpointSlice.create().setAddressType(family.addressType())
        .setMetadata(ObjectMeta.empty().setGenerateName(owner.name() + "-").setNamespace(owner.namespace())
            .setLabels(labels).setOwnerReferences(List.of(OwnerReferences.controlledBy(owner))))
        .setEndpoints(List.of()).setPorts(ports.stream().map(ResolvedPort::toSlicePort).toList());
  }

  boolean owns(EndpointSlice slice) {
    return OwnerReferences.controllerUid(slice).equals(owner.uid());
  }

  boolean hasLabels(EndpointSlice slice) {
    return slice.metadata().labels().equals(labels);
  }
}
