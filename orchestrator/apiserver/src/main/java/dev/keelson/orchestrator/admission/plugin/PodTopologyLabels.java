package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.object.Metadata;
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
    if (subject.is("", "pods")) {
      review.object().ifPresent(pod -> copy(pod.path("spec").path("nodeName").asText(""), pod));
    } else if (subject.is("", "pods", "binding") || subject.is("", "bindings")) {
      // The pod takes the labels of its binding.
      review.object().ifPresent(binding -> copy(binding.path("target").path("name").asText(""), binding));
    }
  }

  private void copy(String nodeName, ObjectNode object) {
    if (nodeName.isEmpty()) {
      return;
    }
    lookup.view("", "nodes", "", nodeName).map(node -> node.path("metadata").path("labels")).ifPresent(labels ->
        LABELS.stream().filter(labels::has).forEach(label ->
            Metadata.of(object).withObjectProperty("labels").set(label, labels.path(label))));
  }
}
