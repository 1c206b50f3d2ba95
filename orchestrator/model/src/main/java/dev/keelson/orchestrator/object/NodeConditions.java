package dev.keelson.orchestrator.object;

import dev.keelson.orchestrator.types.core.v1.Node;

/** Interprets the conditions of a node. */
public final class NodeConditions {
  private NodeConditions() {}

  /** Whether the node has reported, ready or not, and the servers have not found it silent since. */
  public static boolean isReporting(Node node) {
    return node.status().condition("Ready").filter(ready -> !ready.status().equals("Unknown")).isPresent();
  }
}
