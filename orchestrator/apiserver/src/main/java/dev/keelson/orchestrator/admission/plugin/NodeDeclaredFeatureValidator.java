package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.NodeFeatures;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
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
    if (review.subject().is(Pod.TYPE, "resize")) {
      var spec = review.object(Pod.TYPE).orElseThrow().spec();
      var old = review.old(Pod.TYPE).orElseThrow().spec();
      if (!spec.equals(old)) {
        require(review, "pod update", spec, () -> NodeFeatures.neededForResize(spec, old));
      }
    } else if (review.creates(Pod.TYPE)) {
      var pod = review.object(Pod.TYPE).orElseThrow();
      // A mirror pod only reports what the node runs already.
      if (!pod.metadata().annotations().containsKey("kubernetes.io/config.mirror")) {
        require(review, "pod", pod.spec(), () -> NodeFeatures.neededBy(pod.spec()));
      }
    }
  }

  private void require(Review review, String what, PodSpec spec, Supplier<List<String>> features) {
    var name = spec.nodeName();
    var needed = name.isEmpty() ? List.<String>of() : features.get();
    if (needed.isEmpty()) {
      return;
    }
    var lacked = lookup.findOrRead(Node.TYPE, "", name).map(NodeFeatures::missingOn).orElse(Set.of());
    var missing = needed.stream().filter(lacked::contains).sorted().toList();
    if (!missing.isEmpty()) {
      throw review.forbidden(what + " requires features " + String.join(", ", missing)
          + " which are not available on node \"" + name + "\"");
    }
  }
}
