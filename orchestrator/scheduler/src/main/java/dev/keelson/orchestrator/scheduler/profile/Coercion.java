package dev.keelson.orchestrator.scheduler.profile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.view.View;
import java.util.List;

/**
 * Converts values of the wrong type in a configuration file. Views would read them as absent, so that a quoted number
 * or a list without its dashes would be ignored instead of being checked.
 */
final class Coercion {
  private Coercion() {}

  /** Returns a converted copy. */
  static JsonNode of(View part) {
    var copy = part.copy().json();
    convert(copy);
    return copy;
  }

  private static void convert(JsonNode tree) {
    tree.forEach(Coercion::convert);
    if (tree instanceof ObjectNode object) {
      for (var field : List.copyOf(object.properties())) {
        object.set(field.getKey(), converted(field.getKey(), field.getValue()));
      }
    }
  }

  private static JsonNode converted(String field, JsonNode value) {
    var nodes = JsonNodeFactory.instance;
    return switch (field) {
      // The two fallbacks give different results only if the value is not a number.
      case "percentageOfNodesToScore", "weight", "maxSkew", "minDomains", "hardPodAffinityWeight" ->
          value.asInt(0) == value.asInt(1) ? nodes.numberNode(value.asInt()) : nodes.nullNode();
      case "podInitialBackoffSeconds", "podMaxBackoffSeconds" ->
          value.asLong(0) == value.asLong(1) ? nodes.numberNode(value.asLong()) : nodes.nullNode();
      case "leaderElect" -> nodes.booleanNode(value.asBoolean(true));
      case "requiredDuringSchedulingIgnoredDuringExecution" -> value.isObject() ? value : nodes.objectNode();
      case "profiles", "enabled", "disabled", "pluginConfig", "ignoredResources", "ignoredResourceGroups", "resources",
          "shape", "defaultConstraints", "preferredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms",
          "matchExpressions", "matchFields", "values" -> nodes.arrayNode().addAll(value.valueStream().toList());
      default -> value;
    };
  }
}
