package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;

/** Copies a node's zone and region to the pods that are assigned to it, which can read them by the downward API. */
final class PodTopologyLabels implements Mutator {
  private static final List<String> LABELS = List.of("topology.kubernetes.io/zone", "topology.kubernetes.io/region");

  private final Lookup lookup;

  PodTopologyLabels(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void mutate(Review review) {
    if (review.operation() != Operation.CREATE) {
      return;
    }
    var subject = review.subject();
    if (subject.is(Pod.TYPE)) {
      review.object(Pod.TYPE).ifPresent(pod -> copy(pod.spec().nodeName(), pod));
    } else if (subject.is(Pod.TYPE, "binding") || subject.is(Binding.TYPE)) {
      // The pod takes the labels of its binding.
      review.object(Binding.TYPE).ifPresent(binding -> copy(binding.target().name(), binding));
    }
  }

  private void copy(String nodeName, ApiObject object) {
    if (nodeName.isEmpty()) {
      return;
    }
    lookup.view(Node.TYPE, "", nodeName).map(node -> node.metadata().labels()).ifPresent(labels ->
        LABELS.stream().filter(labels::containsKey).forEach(label ->
            object.editMetadata().editLabels().put(label, labels.getOrZero(label))));
  }
}
