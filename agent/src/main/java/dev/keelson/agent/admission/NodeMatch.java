package dev.keelson.agent.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.NodeSelector;

/** Checks a pod's nodeSelector and required node affinity against a node. */
final class NodeMatch {
  private NodeMatch() {}

  static boolean matches(JsonNode node, JsonNode pod) {
    var spec = pod.path("spec");
    var required = spec.path("affinity").path("nodeAffinity").path("requiredDuringSchedulingIgnoredDuringExecution");
    return LabelSelector.ofLabels(spec.path("nodeSelector")).matches(node.path("metadata").path("labels"))
        && NodeSelector.matches(required, node);
  }
}
