package dev.keelson.orchestrator.scheduler.explain;

import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import java.util.List;

/** What all filters say about one node. Without objections, the pod fits. */
record Verdict(NodeInfo node, List<Objection> objections) {
  /** One of the reasons for which a filter rejects a node. */
  record Objection(Filter filter, String reason) {}
}
