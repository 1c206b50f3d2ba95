package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.scheduling.v1.PriorityClass;
import java.util.Comparator;
import java.util.Optional;

/** Sets a pod's priority from its priority class, and prevents a second default class. */
final class Priority implements Mutator, Checker {
  private static final String PREEMPTS = "PreemptLowerPriority";

  private final Lookup lookup;
  private final Release release;

  Priority(Lookup lookup, Release release) {
    this.lookup = lookup;
    this.release = release;
  }

  @Override
  public void mutate(Review review) {
    if (review.subject().is(Pod.TYPE) && review.operation() != Operation.DELETE) {
      review.object(Pod.TYPE).ifPresent(pod -> assignPriority(review, pod.editSpec()));
    }
  }

  @Override
  public void check(Review review) {
    if (!review.subject().is(PriorityClass.TYPE)) {
      return;
    }
    review.object(PriorityClass.TYPE).filter(PriorityClass::globalDefault).ifPresent(priority ->
        lookup.list(PriorityClass.TYPE, "").stream()
            .filter(PriorityClass::globalDefault)
            .map(PriorityClass::name)
            .filter(other -> review.operation() == Operation.CREATE || !other.equals(priority.name()))
            .findFirst()
            .ifPresent(other -> {
              throw review.forbidden("PriorityClass " + other + " is already marked as default. Only one default can"
                  + " exist");
            }));
  }

  private void assignPriority(Review review, PodSpec spec) {
    review.old(Pod.TYPE).ifPresent(old -> keepOldPriority(spec, old.spec()));
    if (review.operation() == Operation.UPDATE && release.atLeast(Release.V1_33)) {
      return; // validation refuses a change
    }
    var priority = priority(review, spec);
    int value = priority.map(PriorityClass::value).orElse(0);
    var policy = priority.filter(PriorityClass::hasPreemptionPolicy).map(PriorityClass::preemptionPolicyText)
        .orElse(PREEMPTS);
    if (spec.priority().orElse(value) != value) {
      throw review.forbidden(("the integer value of priority (%d) must not be provided in pod spec; priority admission"
          + " controller computed %d from the given PriorityClass name").formatted(
              spec.priority().orElseThrow(), value));
    }
    if (spec.hasPreemptionPolicy() && !spec.preemptionPolicyText().equals(policy)) {
      throw review.forbidden(("the string value of PreemptionPolicy (%s) must not be provided in pod spec; priority"
          + " admission controller computed %s from the given PriorityClass name").formatted(
              spec.preemptionPolicyText(), policy));
    }
    priority.map(PriorityClass::name).filter(name -> !name.isEmpty()).ifPresent(spec::setPriorityClassName);
    spec.setPriority(value).setPreemptionPolicyText(policy);
  }

  /** An update by a client that does not know priorities keeps the pod's priority. */
  private static void keepOldPriority(PodSpec spec, PodSpec old) {
    if (!spec.hasPriority()) {
      old.priority().ifPresent(spec::setPriority);
    }
    if (!spec.hasPreemptionPolicy() && old.hasPreemptionPolicy()) {
      spec.setPreemptionPolicyText(old.preemptionPolicyText());
    }
  }

  private Optional<PriorityClass> priority(Review review, PodSpec spec) {
    if (review.operation() == Operation.UPDATE) {
      // A pod keeps its priority, even if its class has been deleted or another has become the default.
      return Optional.of(stored(review));
    }
    var name = spec.priorityClassName();
    if (!name.isEmpty()) {
      return Optional.of(lookup.viewOrRead(PriorityClass.TYPE, "", name)
          .orElseThrow(() -> review.forbidden("no PriorityClass with name " + name + " was found")));
    }
    return lookup.views(PriorityClass.TYPE, "").stream().filter(PriorityClass::globalDefault)
        .min(Comparator.comparingInt(PriorityClass::value));
  }

  private static PriorityClass stored(Review review) {
    var old = review.old(Pod.TYPE).orElseThrow().spec();
    return PriorityClass.empty().setValue(old.priority().orElse(0))
        .setPreemptionPolicyText(old.hasPreemptionPolicy() ? old.preemptionPolicyText() : PREEMPTS);
  }
}
