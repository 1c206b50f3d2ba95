package dev.keelson.orchestrator.scheduler.plugin.device;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.scheduler.snapshot.ExtendedRequests.Item;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.device.ClassResources;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The ResourceClaim for those extended resources of a pod that a node lacks and a DeviceClass provides. Its name
 * follows from the pod and the requests, so that every attempt and every scheduler arrives at the same claim.
 *
 * @param object to create
 * @param mappings of containers and resources to its requests, for the pod's status
 */
public record ExtendedClaim(ObjectNode object, ArrayNode mappings) {
  private static final int POD_NAME_MAX = 200;

  /** The names of the classes by resource, for the resources that the pod requests. */
  public static Map<String, String> classes(PodInfo pod, DeviceObjects objects) {
    var items = pod.demand().extended().items();
    return items.isEmpty() ? Map.of() : ClassResources.among(items.stream().map(Item::resource).toList(), objects);
  }

  /** Those of the {@link #classes} that the pod needs on this node. */
  static Map<String, String> neededOn(NodeFacts node, Map<String, String> classes) {
    var needed = new HashMap<>(classes);
    needed.keySet().removeIf(resource -> node.allocatable().amount(resource) > 0);
    return needed;
  }

  /** Empty if the pod needs no such claim on this node. */
  public static Optional<ExtendedClaim> on(NodeFacts node, PodInfo pod, Map<String, String> classes) {
    return classes.isEmpty() ? Optional.empty() : of(pod, neededOn(node, classes));
  }

  static Optional<ExtendedClaim> of(PodInfo pod, Map<String, String> classes) {
    if (classes.isEmpty()) {
      return Optional.empty();
    }
    var object = JsonNodeFactory.instance.objectNode();
    var requests = object.putObject("spec").putObject("devices").putArray("requests");
    var mappings = object.arrayNode();
    var later = new LinkedHashMap<String, Item>();
    // From the last container, because an init container uses the devices of those that start after it.
    for (var item : pod.demand().extended().items().reversed()) {
      var deviceClass = classes.get(item.resource());
      long missing = deviceClass == null ? 0 : item.count() - (item.stays() ? 0 : reuse(item, later, mappings));
      if (missing > 0) {
        var name = "container-" + item.position() + "-request-" + requests.size();
        requests.addObject().put("name", name).putObject("exactly").put("deviceClassName", deviceClass)
            .put("allocationMode", "ExactCount").put("count", missing);
        later.put(name, new Item(item.container(), item.position(), item.stays(), item.resource(), missing));
        map(item, name, mappings);
      }
    }
    describe(object, pod, Integer.toHexString((pod.uid() + requests + mappings).hashCode()));
    return Optional.of(new ExtendedClaim(object, mappings));
  }

  /** Maps whole requests until they suffice, and returns the number of their devices. */
  private static long reuse(Item item, Map<String, Item> requests, ArrayNode mappings) {
    long count = 0;
    for (var request : requests.entrySet()) {
      if (count < item.count() && request.getValue().resource().equals(item.resource())) {
        count += request.getValue().count();
        map(item, request.getKey(), mappings);
      }
    }
    return count;
  }

  private static void map(Item item, String request, ArrayNode mappings) {
    mappings.addObject().put("containerName", item.container()).put("resourceName", item.resource())
        .put("requestName", request);
  }

  private static void describe(ObjectNode claim, PodInfo pod, String hash) {
    var podName = pod.id().name();
    var prefix = podName.substring(0, Math.min(podName.length(), POD_NAME_MAX)).replaceFirst("\\.$", "");
    var metadata = claim.putObject("metadata").put("namespace", pod.id().namespace())
        .put("name", prefix + "-extended-resources-" + hash);
    metadata.putObject("annotations").put(PodClaims.EXTENDED_ANNOTATION, "true");
    metadata.putArray("ownerReferences").addObject().put("apiVersion", "v1").put("kind", "Pod").put("name", podName)
        .put("uid", pod.uid()).put("controller", true);
  }

  public String name() {
    return Metadata.name(object);
  }
}
