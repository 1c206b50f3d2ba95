package dev.keelson.orchestrator.scheduler.place;

import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;

/** The node for a pod, or why there is none. */
public sealed interface Placement {
  /**
   * The chosen node.
   *
   * @param score the weighted sum of its scores; 0 if there was no choice
   * @param looked the number of nodes examined; the next search starts after them
   */
  record On(NodeInfo node, long score, int looked) implements Placement {}

  record Nowhere(Diagnosis diagnosis) implements Placement {}
}
