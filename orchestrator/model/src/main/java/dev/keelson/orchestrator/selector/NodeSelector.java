package dev.keelson.orchestrator.selector;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/** Evaluates the {@code nodeSelectorTerms} of a required node affinity. */
public final class NodeSelector {
  private NodeSelector() {}

  /** Whether the node meets any term. Without a selector, every node matches. */
  public static boolean matches(JsonNode selector, JsonNode node) {
    return !selector.isObject()
        || selector.path("nodeSelectorTerms").valueStream().anyMatch(term -> matchesTerm(term, node));
  }

  /** A term without conditions matches no node. */
  private static boolean matchesTerm(JsonNode term, JsonNode node) {
    var labels = term.path("matchExpressions");
    var fields = term.path("matchFields");
    return (!labels.isEmpty() || !fields.isEmpty())
        && LabelSelector.ofNodeSelector(labels).matches(node.path("metadata").path("labels"))
        && LabelSelector.ofNodeSelector(fields)
            .matches(Map.of("metadata.name", node.path("metadata").path("name").asText()));
  }
}
