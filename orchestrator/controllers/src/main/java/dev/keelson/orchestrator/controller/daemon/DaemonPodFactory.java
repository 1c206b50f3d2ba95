package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.controller.pods.Templates;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.core.v1.NodeSelector;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorOperator;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorRequirement;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorTerm;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;

/** Creates the pods of a daemon set: each for one node, with additional tolerations. */
final class DaemonPodFactory {
  private DaemonPodFactory() {}

  static Pod pod(DaemonSet set, String node, String hash) {
    var pod = Templates.pod(set.spec().template(), set);
    pod.editMetadata().editLabels().put(DaemonPod.HASH, hash);
    var spec = pod.editSpec();
    spec.setTolerations(Tolerations.of(set).all());
    // Replaces the template's node affinity, which was already applied to choose the node.
    var named = NodeSelectorRequirement.empty()
        .setKey("metadata.name").setOperator(NodeSelectorOperator.IN).setValues(List.of(node));
    spec.editAffinity().editNodeAffinity().setRequiredDuringSchedulingIgnoredDuringExecution(
        NodeSelector.empty().setNodeSelectorTerms(List.of(NodeSelectorTerm.empty().setMatchFields(List.of(named)))));
    return pod;
  }
}
