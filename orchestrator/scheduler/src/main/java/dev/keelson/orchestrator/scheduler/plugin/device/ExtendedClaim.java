package dev.keelson.orchestrator.scheduler.plugin.device;

import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.scheduler.snapshot.ExtendedRequests.Item;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.device.ClassResources;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.types.core.v1.ContainerExtendedResourceRequest;
import dev.keelson.orchestrator.types.core.v1.PodExtendedResourceClaimStatus;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.types.resource.v1.DeviceAllocationMode;
import dev.keelson.orchestrator.types.resource.v1.DeviceRequest;
import dev.keelson.orchestrator.types.resource.v1.ExactDeviceRequest;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.view.ListView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ResourceClaim for those extended resources of a pod that a node lacks and a DeviceClass provides. Its name
 * follows from the pod and the requests, so that every attempt and every scheduler arrives at the same claim.
 *
 * @param object the claim to create
 * @param mappings the mappings from containers and resources to its requests, for the pod's status
 */
public record ExtendedClaim(ResourceClaim object, ListView<ContainerExtendedResourceRequest> mappings) {
  private static final int POD_NAME_MAX = 200;

  /** The names of the classes by resource, for the resources that the pod requests. */
  public static Map<String, String> classes(PodInfo pod, DeviceObjects objects) {
    var items = pod.demand().extended().items();
    return items.isEmpty() ? Map.of() : ClassResources.among(items.stream().map(Item::resource).toList(), objects);
  }

  /** Returns the entries of {@link #classes} for the resources that this node lacks. */
  static Map<String, String> neededOn(NodeFacts node, Map<String, String> classes) {
    var needed = new HashMap<>(classes);
    needed.keySet().removeIf(resource -> node.allocatable().amount(resource) > 0);
    return needed;
  }

  /** Returns the claim that the pod needs on this node, if any. */
  public static Optional<ExtendedClaim> on(NodeFacts node, PodInfo pod, Map<String, String> classes) {
    return classes.isEmpty() ? Optional.empty() : of(pod, neededOn(node, classes));
  }

  static Optional<ExtendedClaim> of(PodInfo pod, Map<String, String> classes) {
    if (classes.isEmpty()) {
      return Optional.empty();
    }
    var object = ResourceClaim.empty();
    var requests = object.editSpec().editDevices().editRequests();
    var mappings = PodExtendedResourceClaimStatus.empty().editRequestMappings();
    var later = new LinkedHashMap<String, Item>();
    // Start with the last container, because an init container uses the devices of those that start after it.
    for (var item : pod.demand().extended().items().reversed()) {
      var deviceClass = classes.get(item.resource());
      if (deviceClass == null) {
        continue;
      }
      long missing = item.count() - (item.stays() ? 0 : reuse(item, later, mappings));
      if (missing > 0) {
        var name = "container-" + item.position() + "-request-" + requests.size();
        requests.add(DeviceRequest.empty().setName(name).setExactly(ExactDeviceRequest.empty()
            .setDeviceClassName(deviceClass).setAllocationMode(DeviceAllocationMode.EXACT_COUNT).setCount(missing)));
        later.put(name, new Item(item.container(), item.position(), item.stays(), item.resource(), missing));
        map(item, name, mappings);
      }
    }
    putMetadata(object, pod, Integer.toHexString((pod.uid() + requests.json() + mappings.json()).hashCode()));
    return Optional.of(new ExtendedClaim(object, mappings));
  }

  /** Maps whole requests until they suffice, and returns the number of their devices. */
  private static long reuse(Item item, Map<String, Item> requests, List<ContainerExtendedResourceRequest> mappings) {
    long count = 0;
    for (var request : requests.entrySet()) {
      if (count < item.count() && request.getValue().resource().equals(item.resource())) {
        count += request.getValue().count();
        map(item, request.getKey(), mappings);
      }
    }
    return count;
  }

  private static void map(Item item, String request, List<ContainerExtendedResourceRequest> mappings) {
    mappings.add(ContainerExtendedResourceRequest.empty().setContainerName(item.container())
        .setResourceName(item.resource()).setRequestName(request));
  }

  private static void putMetadata(ResourceClaim claim, PodInfo pod, String hash) {
    var podName = pod.id().name();
    var prefix = podName.substring(0, Math.min(podName.length(), POD_NAME_MAX)).replaceFirst("\\.$", "");
    var metadata = claim.editMetadata().setNamespace(pod.id().namespace())
        .setName(prefix + "-extended-resources-" + hash);
    metadata.editAnnotations().put(PodClaims.EXTENDED_ANNOTATION, "true");
    metadata.editOwnerReferences().add(OwnerReference.empty().setApiVersion("v1").setKind("Pod").setName(podName)
        .setUid(pod.uid()).setController(true));
  }

  public String name() {
    return object.name();
  }
}
