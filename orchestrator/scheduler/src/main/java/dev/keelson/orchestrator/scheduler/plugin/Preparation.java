package dev.keelson.orchestrator.scheduler.plugin;

import java.util.Set;

/** The result of a filter for a pod before it checks any node. */
public sealed interface Preparation {
  /** The filter accepts every node for this pod. */
  record Skip() implements Preparation {}

  record PerNode(Check check) implements Preparation {}

  /** Only the nodes with these names are candidates, and each must be checked. */
  record OnlyNodes(Set<String> nodes, Check check) implements Preparation {
    public OnlyNodes {
      nodes = Set.copyOf(nodes);
    }
  }

  /** No node can run the pod, for a reason that does not depend on the nodes. */
  record Refuse(String reason) implements Preparation {}
}
