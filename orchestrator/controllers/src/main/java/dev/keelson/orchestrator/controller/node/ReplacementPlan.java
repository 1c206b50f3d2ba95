package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.pod.Placement;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.volume.VolumeSources;
import java.util.List;

/**
 * Decides which pods of a dead machine are evicted before their default toleration expires. The machine may only be cut
 * off, so a second copy of such a pod must be harmless.
 */
final class ReplacementPlan {
  private ReplacementPlan() {}

  /**
   * Whether the pod is evicted now.
   *
   * @param template the owner's template, which distinguishes a user's toleration from one that admission added
   */
  static boolean isReplaceable(Pod pod, PodSpec template, List<Node> nodes) {
    var taint = Taint.empty().setKey(Taints.UNREACHABLE).setEffect(TaintEffect.NO_EXECUTE);
    var spec = pod.spec();
    return !pod.isDeleting() && !PodPhases.isTerminal(pod) && !Fencing.isRequested(pod)
        && template.tolerations().stream().noneMatch(toleration -> Taints.tolerates(toleration, taint))
        && spec.tolerations().stream().filter(toleration -> Taints.tolerates(toleration, taint))
            .map(toleration -> toleration.tolerationSeconds()).toList().equals(List.of(Placement.DEFAULT_TOLERATION))
        && spec.volumes().stream().allMatch(ReplacementPlan::isPodScoped)
        && template.nodeName().isEmpty() && nodes.stream().anyMatch(node -> Placement.accepts(node, spec));
  }

  private static boolean isPodScoped(Volume volume) {
    return VolumeSources.isPrivate(volume) || volume.hasEphemeral();
  }
}
