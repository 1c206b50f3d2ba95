package dev.keelson.orchestrator.operations.diagnosis.cluster;

import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.fencing.FencedNodes;
import dev.keelson.orchestrator.operations.diagnosis.finding.Check;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import dev.keelson.orchestrator.view.AnyCondition;
import java.time.Duration;
import java.util.List;

/** Finds nodes that are fenced, lost, not ready or short of resources. Edits of a Node are never blamed for these. */
final class NodeChecks {
  private static final Duration JOIN_GRACE = Duration.ofMinutes(1);
  private static final List<Pressure> PRESSURES = List.of(
      new Pressure("MemoryPressure", "memory", "Set memory limits on its largest pods, or add memory."),
      new Pressure("DiskPressure", "disk space", "Free space on its disk, or enlarge the disk."),
      new Pressure("PIDPressure", "process IDs", "Stop the pod that starts too many processes."));

  private record Pressure(String condition, String resource, String remedy) {}

  private NodeChecks() {}

  static List<Check<?>> all() {
    return List.of(new Check<>(Node.TYPE, node -> !findings(node).isEmpty(), (node, _) -> findings(node)));
  }

  private static List<Finding> findings(Node node) {
    var self = Ref.of(Node.TYPE, node);
    var ready = node.status().condition("Ready").orElse(NodeCondition.ABSENT);
    if (!ready.isTrue() || FencedNodes.isFenced(node)) {
      return List.of(outage(node, self, ready).since(Reported.since(ready)).withoutSuspects());
    }
    return PRESSURES.stream().flatMap(pressure -> node.status().condition(pressure.condition()).stream()
        .filter(AnyCondition::isTrue).map(condition -> Finding.warning("NodePressure", self,
                "The node is short of " + pressure.resource() + ", and may evict pods.", pressure.remedy())
            .variant(pressure.condition()).since(Reported.since(condition)).withoutSuspects())).toList();
  }

  private static Finding outage(Node node, Ref self, NodeCondition ready) {
    var evidence = ready.isTrue() ? "" : ready.message();
    var remedy = "Check the machine, its network and its agent; if it is gone for good, run \"keelson remove "
        + node.name() + "\".";
    if (FencedNodes.isFenced(node)) {
      return Finding.error("NodeFenced", self, Phrases.withMessage("The node is fenced, and its pods that request"
          + " fencing were stopped, because its lease was not renewed", evidence), remedy);
    }
    if (Machines.isLost(node)) {
      return Finding.error("NodeLost", self, Phrases.withMessage("The machine is lost", evidence), remedy);
    }
    return Finding.error("NodeNotReady", self, Phrases.withMessage("The node is not ready", evidence),
            ready.isFalse() ? "Read the log of the node's agent, and check its container runtime." : remedy)
        .pendingUntil(References.creationTime(node).plus(JOIN_GRACE));
  }
}
