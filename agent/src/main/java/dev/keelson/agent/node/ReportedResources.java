package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.Quantity;
import java.util.Map;

/**
 * The capacity and allocatable resources in a node's status. The agent decides about its own, such as cpu and those of
 * device plugins. What others add to the capacity is kept and becomes allocatable, as with kubelet.
 */
public final class ReportedResources {
  private ReportedResources() {}

  /** Whether this is the name of an extended resource, such as {@code example.com/dongle}. */
  public static boolean isExtended(String name) {
    return name.contains("/") && !name.contains("kubernetes.io/");
  }

  /** What a merge patch has to set, or remove with null, so that allocatable follows the capacity of others. */
  static ObjectNode allocatablePatch(LiveNode live, JsonNode status) {
    var patch = JsonNodeFactory.instance.objectNode();
    var capacity = status.path("capacity");
    var allocatable = status.path("allocatable");
    var own = live.capacityNow();
    for (var each : capacity.properties()) {
      if (!own.containsKey(each.getKey()) && !isSame(each.getValue().asText(), allocatable.path(each.getKey()))) {
        patch.set(each.getKey(), each.getValue());
      }
    }
    allocatable.propertyStream().map(Map.Entry::getKey)
        .filter(name -> isExtended(name) && !capacity.has(name) && !own.containsKey(name))
        .forEach(patch::putNull);
    return patch;
  }

  /** Whether a status needs no change. */
  static boolean areCurrent(LiveNode live, JsonNode status) {
    return contains(status.path("capacity"), live.capacityNow())
        && contains(status.path("allocatable"), live.allocatableNow()) && allocatablePatch(live, status).isEmpty();
  }

  private static boolean contains(JsonNode stored, Map<String, String> own) {
    return own.entrySet().stream().allMatch(each -> isSame(each.getValue(), stored.path(each.getKey())));
  }

  /** The API writes quantities in their canonical form. */
  private static boolean isSame(String quantity, JsonNode stored) {
    return !stored.isMissingNode() && Quantity.parse(quantity).compareTo(Quantity.parse(stored.asText())) == 0;
  }
}
