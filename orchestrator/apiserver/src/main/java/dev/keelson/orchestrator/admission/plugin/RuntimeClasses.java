package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import dev.keelson.orchestrator.types.node.v1.Scheduling;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.view.MapView;

/** Adds the overhead and scheduling constraints of a pod's runtime class. */
final class RuntimeClasses implements Mutator, Checker {
  private static final String MISMATCH = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

  private final Lookup lookup;

  RuntimeClasses(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void mutate(Review review) {
    if (!review.creates(Pod.TYPE)) {
      return;
    }
    review.object(Pod.TYPE).ifPresent(pod -> {
      var spec = pod.editSpec();
      var name = spec.runtimeClassName().orElse("");
      if (!name.isEmpty()) {
        var problems = Names.pathSegmentErrors(name);
        if (!problems.isEmpty()) {
          throw Refusals.badRequest("invalid resource name \"" + name + "\": " + problems);
        }
        var runtime = runtimeClass(review, name);
        applyOverhead(review, spec, runtime.overhead().podFixed());
        applyScheduling(review, spec, runtime.scheduling());
      }
    });
  }

  @Override
  public void check(Review review) {
    if (!review.creates(Pod.TYPE)) {
      return;
    }
    review.object(Pod.TYPE).map(Pod::spec).ifPresent(spec -> {
      var name = spec.runtimeClassName().orElse("");
      var fixed = (name.isEmpty() ? RuntimeClass.ABSENT : runtimeClass(review, name)).overhead().podFixed();
      if (!fixed.isEmpty() && !fixed.texts().equals(spec.overhead().texts())) {
        throw review.forbidden(MISMATCH);
      }
      if (fixed.isEmpty() && !spec.overhead().isEmpty()) {
        throw review.forbidden("pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead");
      }
    });
  }

  private RuntimeClass runtimeClass(Review review, String name) {
    return lookup.findOrRead(RuntimeClass.TYPE, "", name)
        .orElseThrow(() -> review.forbidden("pod rejected: RuntimeClass \"" + name + "\" not found"));
  }

  private static void applyOverhead(Review review, PodSpec spec, MapView<Quantity> overhead) {
    boolean given = !spec.overhead().isEmpty();
    if (given && !spec.overhead().texts().equals(overhead.texts())) {
      throw review.forbidden(MISMATCH);
    }
    if (!given && !overhead.isEmpty()) {
      spec.setOverhead(overhead);
    }
  }

  private static void applyScheduling(Review review, PodSpec spec, Scheduling scheduling) {
    for (var desired : scheduling.nodeSelector().entrySet()) {
      var selector = spec.editNodeSelector();
      var had = selector.get(desired.getKey());
      if (had != null && !had.equals(desired.getValue())) {
        throw review.forbidden(("conflict: runtimeClass.scheduling.nodeSelector[%s] = %s; pod.spec.nodeSelector[%s] ="
            + " %s").formatted(desired.getKey(), desired.getValue(), desired.getKey(), had));
      }
      selector.put(desired.getKey(), desired.getValue());
    }
    if (scheduling.isPresent()) {
      TolerationMerge.into(spec, scheduling.tolerations());
    }
  }
}
