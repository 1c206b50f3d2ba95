package dev.keelson.agent.admission;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.NodeSelector;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;

/** Checks a pod's nodeSelector and required node affinity against a node. */
final class NodeMatch {
  private NodeMatch() {}

  static boolean matches(Node node, Pod pod) {
    var spec = pod.spec();
    var required = spec.affinity().nodeAffinity().requiredDuringSchedulingIgnoredDuringExecution();
    return LabelSelector.ofLabels(spec.nodeSelector()).matches(node.metadata().labels())
        && NodeSelector.matches(required, node);
  }
}
