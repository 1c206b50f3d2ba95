package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.NodeFeatures;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Refuses a resize, or a new pod that bypasses the scheduler, if the node's agent would ignore a part of it. */
final class NodeDeclaredFeatureValidator implements Checker {
  private final Lookup lookup;

  NodeDeclaredFeatureValidator(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void check(Review review) {
    if (review.subject().is("", "pods", "resize")) {
      var spec = review.object().orElseThrow().path("spec");
      var old = review.old().orElseThrow().path("spec");
      if (!spec.equals(old)) {
        require(review, "pod update", spec, () -> NodeFeatures.neededForResize(spec, old));
      }
    } else if (review.subject().is("", "pods") && review.operation() == Operation.CREATE) {
      var pod = review.object().orElseThrow();
      // A mirror pod only reports what the node runs already.
      if (!pod.path("metadata").path("annotations").has("kubernetes.io/config.mirror")) {
        require(review, "pod", pod.path("spec"), () -> NodeFeatures.neededBy(pod.path("spec")));
      }
    }
  }

  private void require(Review review, String what, JsonNode spec, Supplier<List<String>> features) {
    var name = spec.path("nodeName").asText("");
    var needed = name.isEmpty() ? List.<String>of() : features.get();
    if (needed.isEmpty()) {
      return;
    }
    var lacked = lookup.sure("", "nodes", "", name).map(NodeFeatures::lackedBy).orElse(Set.of());
    var missing = needed.stream().filter(lacked::contains).sorted().toList();
    if (!missing.isEmpty()) {
      throw review.forbidden(what + " requires features " + String.join(", ", missing)
          + " which are not available on node \"" + name + "\"");
    }
  }
}
