package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.value.Names;

/** Adds the overhead and scheduling constraints of a pod's runtime class. */
final class RuntimeClasses implements Mutator, Checker {
  private static final String OVERHEAD = "overhead";
  private static final String MISMATCH = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

  private final Lookup lookup;

  RuntimeClasses(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void mutate(Review review) {
    if (!isNewPod(review)) {
      return;
    }
    review.object().ifPresent(pod -> {
      var spec = pod.withObjectProperty("spec");
      var name = spec.path("runtimeClassName").asText("");
      if (!name.isEmpty()) {
        var problems = Names.pathSegment(name);
        if (!problems.isEmpty()) {
          throw Refusals.badRequest("invalid resource name \"" + name + "\": " + problems);
        }
        var runtime = runtimeClass(review, name);
        takeOverhead(review, spec, runtime.path(OVERHEAD).path("podFixed"));
        takePlace(review, spec, runtime.path("scheduling"));
      }
    });
  }

  @Override
  public void check(Review review) {
    if (!isNewPod(review)) {
      return;
    }
    review.object().map(pod -> pod.path("spec")).ifPresent(spec -> {
      var name = spec.path("runtimeClassName").asText("");
      JsonNode fixed = name.isEmpty() ? MissingNode.getInstance() : runtimeClass(review, name).at("/overhead/podFixed");
      if (!fixed.isEmpty() && !fixed.equals(spec.path(OVERHEAD))) {
        throw review.forbidden(MISMATCH);
      }
      if (fixed.isEmpty() && !spec.path(OVERHEAD).isEmpty()) {
        throw review.forbidden("pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead");
      }
    });
  }

  private ObjectNode runtimeClass(Review review, String name) {
    return lookup.sure("node.k8s.io", "runtimeclasses", "", name)
        .orElseThrow(() -> review.forbidden("pod rejected: RuntimeClass \"" + name + "\" not found"));
  }

  private static boolean isNewPod(Review review) {
    return review.subject().is("", "pods") && review.operation() == Operation.CREATE;
  }

  private static void takeOverhead(Review review, ObjectNode spec, JsonNode overhead) {
    boolean given = !spec.path(OVERHEAD).isEmpty();
    if (given && !spec.path(OVERHEAD).equals(overhead)) {
      throw review.forbidden(MISMATCH);
    }
    if (!given && !overhead.isEmpty()) {
      spec.set(OVERHEAD, overhead.deepCopy());
    }
  }

  private static void takePlace(Review review, ObjectNode spec, JsonNode scheduling) {
    for (var desired : scheduling.path("nodeSelector").properties()) {
      var selector = spec.withObjectProperty("nodeSelector");
      var had = selector.path(desired.getKey());
      if (!had.isMissingNode() && !had.equals(desired.getValue())) {
        throw review.forbidden(("conflict: runtimeClass.scheduling.nodeSelector[%s] = %s; pod.spec.nodeSelector[%s] ="
            + " %s").formatted(desired.getKey(), desired.getValue().asText(), desired.getKey(), had.asText()));
      }
      selector.set(desired.getKey(), desired.getValue());
    }
    if (scheduling.isObject()) {
      TolerationMerge.into(spec, scheduling.path("tolerations"));
    }
  }
}
