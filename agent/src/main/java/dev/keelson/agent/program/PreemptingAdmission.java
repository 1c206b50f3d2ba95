package dev.keelson.agent.program;

import dev.keelson.agent.admission.Preemption;
import dev.keelson.agent.admission.ResizeChecks;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.agent.runtime.PodAdmission;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The admission rules of a node, with preemption for critical pods. */
record PreemptingAdmission(PodAdmission rules, TypedInformer<Node> nodes, String nodeName) implements PodAdmission {
  @Override
  public Optional<Signal.PodRejected> refusal(Collection<Pod> running, Pod pod) {
    return rules.refusal(running, pod);
  }

  @Override
  public List<Pod> victims(Collection<Pod> running, Pod pod) {
    return nodes.lister().get(ObjectKey.of(nodeName)).map(node -> Preemption.victims(node, running, pod))
        .orElse(List.of());
  }

  /** Only resources count: a pod that runs has passed the other rules. */
  @Override
  public Optional<PendingResize> resizeRefusal(Collection<Pod> running, Pod pod, Pod resized) {
    return nodes.lister().get(ObjectKey.of(nodeName)).map(node -> ResizeChecks.refusal(node, running, pod, resized))
        .orElse(Optional.of(PendingResize.deferred("The allocatable resources of the node are not known yet")));
  }
}
