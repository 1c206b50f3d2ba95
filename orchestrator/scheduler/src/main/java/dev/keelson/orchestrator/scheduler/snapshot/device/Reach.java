package dev.keelson.orchestrator.scheduler.snapshot.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeTerm;
import java.util.List;

/**
 * The nodes from which a device can be used.
 *
 * @param node empty unless it is exactly one
 * @param selector a NodeSelector; missing for one node and for all nodes
 */
public record Reach(String node, JsonNode selector, List<NodeTerm> terms) {
  /** Of an object with the fields {@code nodeName} and {@code nodeSelector}, both optional. */
  public static Reach of(JsonNode holder) {
    var selector = holder.path("nodeSelector");
    return new Reach(holder.path("nodeName").asText(""), selector, NodeTerm.allOf(selector));
  }

  public boolean includes(NodeFacts facts) {
    return node.isEmpty()
        ? !selector.isObject() || terms.stream().anyMatch(term -> term.matches(facts)) : node.equals(facts.name());
  }
}
