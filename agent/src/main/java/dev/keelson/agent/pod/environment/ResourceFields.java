package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Resolves {@code resourceFieldRef}s to the container's requests and limits. */
public final class ResourceFields {
  private ResourceFields() {}

  /**
   * A request or limit in units of the reference's divisor, rounded up. Where a container has no limit, its pod's
   * applies, or else the node's.
   *
   * @param allocatable what the node has for pods, by resource
   */
  public static String value(ObjectNode pod, JsonNode container, JsonNode reference, Map<String, String> allocatable)
      throws ConfigFailure {
    var path = reference.path("resource").asText("");
    int dot = path.indexOf('.');
    if (!path.startsWith("limits.") && !path.startsWith("requests.")) {
      throw new ConfigFailure("unsupported container resource: " + path);
    }
    var resource = path.substring(dot + 1);
    var amount = amount(container, path.substring(0, dot), resource);
    if (path.startsWith("limits.") && amount.amount().signum() == 0) {
      var ofPod = amount(pod.path("spec"), "limits", resource);
      amount = ofPod.amount().signum() == 0 ? Quantity.parse(allocatable.getOrDefault(resource, "0")) : ofPod;
    }
    var divisor = Quantity.parse(reference.path("divisor").asText("1"));
    var unit = divisor.amount().signum() == 0 ? BigDecimal.ONE : divisor.amount();
    return amount.amount().divide(unit, 0, RoundingMode.UP).toBigInteger().toString();
  }

  /** A container of a pod by its name, of whatever kind. */
  public static Optional<JsonNode> container(ObjectNode pod, String name) {
    for (var kind : List.of("containers", "initContainers", "ephemeralContainers")) {
      for (var container : pod.path("spec").path(kind)) {
        if (container.path("name").asText().equals(name)) {
          return Optional.of(container);
        }
      }
    }
    return Optional.empty();
  }

  private static Quantity amount(JsonNode owner, String bound, String resource) {
    return Quantity.parse(owner.path("resources").path(bound).path(resource).asText("0"));
  }
}
