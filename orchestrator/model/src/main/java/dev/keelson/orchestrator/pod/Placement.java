package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.NodeSelector;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import java.util.OptionalLong;

/** Predicts where the replacement of a pod could run, so that no pod is deleted in vain. Resources do not count. */
public final class Placement {
  /** The {@code tolerationSeconds} that admission adds by default for not-ready and unreachable nodes. */
  public static final OptionalLong DEFAULT_TOLERATION = OptionalLong.of(300);

  private Placement() {}

  /** Whether the pod is never scheduled to a not-ready node, and tolerates one for at most the default time. */
  public static boolean leavesNotReadyNodes(Pod pod) {
    var noExecute = Taint.empty().setKey(Taints.NOT_READY).setEffect(TaintEffect.NO_EXECUTE);
    var noSchedule = Taint.empty().setKey(Taints.NOT_READY).setEffect(TaintEffect.NO_SCHEDULE);
    var tolerations = pod.spec().tolerations();
    return tolerations.stream().noneMatch(toleration -> Taints.tolerates(toleration, noSchedule))
        && tolerations.stream().filter(toleration -> Taints.tolerates(toleration, noExecute))
            .allMatch(each -> each.tolerationSeconds().orElse(Long.MAX_VALUE) <= DEFAULT_TOLERATION.getAsLong());
  }

  /** Whether the node is Ready, and fits the pod's selector, node affinity and tolerations. */
  public static boolean accepts(Node node, PodSpec spec) {
    return node.status().isTrue("Ready")
        && LabelSelector.ofLabels(spec.nodeSelector()).matches(node.metadata().labels())
        && NodeSelector.matches(spec.affinity().nodeAffinity().requiredDuringSchedulingIgnoredDuringExecution(), node)
        && node.spec().taints().stream().allMatch(taint -> taint.effect() == TaintEffect.PREFER_NO_SCHEDULE
            || spec.tolerations().stream().anyMatch(toleration -> Taints.tolerates(toleration, taint)));
  }
}
