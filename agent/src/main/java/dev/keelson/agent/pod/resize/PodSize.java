package dev.keelson.agent.pod.resize;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.pod.Amounts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@code resources} of a pod and of its containers. The JSON is never changed.
 *
 * @param pod the pod-level resources; an empty object if there are none
 * @param containers by name; those without resources have an empty object
 */
public record PodSize(JsonNode pod, Map<String, JsonNode> containers) {
  /** The resources that can be resized. */
  public static final List<String> RESIZABLE = List.of("cpu", "memory");

  static final List<String> LISTS = List.of("initContainers", "containers");

  private static final JsonNode NONE = JsonNodeFactory.instance.objectNode();

  public PodSize {
    containers = Map.copyOf(containers);
  }

  public static PodSize of(JsonNode pod) {
    var spec = pod.path("spec");
    var containers = new HashMap<String, JsonNode>();
    for (var list : LISTS) {
      spec.path(list).forEach(each -> containers.put(each.path("name").asText(), resources(each)));
    }
    return new PodSize(resources(spec), containers);
  }

  private static JsonNode resources(JsonNode owner) {
    return owner.path("resources").isEmpty() ? NONE : owner.path("resources");
  }

  /** Empty for an ephemeral container. */
  public JsonNode container(String name) {
    return containers.getOrDefault(name, NONE);
  }

  /** The pod with this size; the same object if it has it already. */
  public ObjectNode applyTo(ObjectNode object) {
    if (equals(of(object))) {
      return object;
    }
    var copy = object.deepCopy();
    var spec = copy.withObjectProperty("spec");
    set(spec, pod);
    for (var list : LISTS) {
      spec.path(list).forEach(each -> set((ObjectNode) each, container(each.path("name").asText())));
    }
    return copy;
  }

  private static void set(ObjectNode owner, JsonNode resources) {
    if (resources.isEmpty()) {
      owner.remove("resources");
    } else {
      owner.set("resources", resources);
    }
  }

  /** The resources whose request or limit differs for a container. Without its own limit, it has the pod's. */
  List<String> changes(PodSize other, String container) {
    return RESIZABLE.stream().filter(resource -> differ(requests(container), other.requests(container), resource)
        || differ(limits(container), other.limits(container), resource)).toList();
  }

  private static boolean differ(Amounts one, Amounts other, String resource) {
    return one.get(resource).compareTo(other.get(resource)) != 0;
  }

  private Amounts requests(String container) {
    return Amounts.of(container(container).path("requests"));
  }

  private Amounts limits(String container) {
    return Amounts.of(container(container).path("limits")).positive().over(Amounts.of(pod.path("limits")));
  }
}
