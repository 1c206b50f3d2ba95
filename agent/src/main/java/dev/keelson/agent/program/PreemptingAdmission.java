package dev.keelson.agent.program;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.admission.Preemption;
import dev.keelson.agent.admission.ResizeChecks;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.agent.runtime.PodAdmission;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.informer.Informer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The admission rules of a node, with preemption for critical pods. */
record PreemptingAdmission(PodAdmission rules, Informer nodes, String nodeName) implements PodAdmission {
  @Override
  public Optional<Signal.PodRejected> refusal(Collection<ObjectNode> running, ObjectNode pod) {
    return rules.refusal(running, pod);
  }

  @Override
  public List<ObjectNode> victims(Collection<ObjectNode> running, ObjectNode pod) {
    return nodes.indexer().get(ObjectKey.of(nodeName)).map(node -> Preemption.victims(node, running, pod))
        .orElse(List.of());
  }

  /** Only resources count: a pod that runs has passed the other rules. */
  @Override
  public Optional<PendingResize> resizeRefusal(Collection<ObjectNode> running, ObjectNode pod, ObjectNode resized) {
    return nodes.indexer().get(ObjectKey.of(nodeName)).map(node -> ResizeChecks.refusal(node, running, pod, resized))
        .orElse(Optional.of(PendingResize.deferred("The allocatable resources of the node are not known yet")));
  }
}
