package dev.keelson.orchestrator.admission.limitrange;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.LimitRange;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.stream.Collectors;

/** Applies every LimitRange of the namespace, one after the other. */
public final class LimitRanger implements Mutator, Checker {
  private final Lookup lookup;
  private final Release release;

  public LimitRanger(Lookup lookup, Release release) {
    this.lookup = lookup;
    this.release = release;
  }

  @Override
  public void mutate(Review review) {
    if (review.creates(Pod.TYPE)) {
      review.object(Pod.TYPE).ifPresent(pod -> ranges(review).forEach(range -> LimitDefaults.apply(range, pod)));
    }
  }

  @Override
  public void check(Review review) {
    boolean claim = review.subject().is(PersistentVolumeClaim.TYPE) && review.operation() != Operation.DELETE;
    if (!claim && !review.creates(Pod.TYPE) && !isResize(review)) {
      return;
    }
    review.object().filter(object -> !isBeingDeleted(review, ApiObject.of(object))).ifPresent(object -> {
      for (var range : ranges(review)) {
        refuseIfAny(review, claim ? LimitBounds.claimViolations(range, PersistentVolumeClaim.of(object))
            : LimitBounds.podViolations(range, Pod.of(object)));
      }
    });
  }

  /** Defaults are not applied to a resize: they could change resources that it must leave alone. */
  private boolean isResize(Review review) {
    return review.subject().is(Pod.TYPE, "resize") && release.has(Feature.IN_PLACE_POD_VERTICAL_SCALING);
  }

  /** An object that is being deleted must be able to lose its finalizers, even if it violates a LimitRange. */
  private static boolean isBeingDeleted(Review review, ApiObject object) {
    return review.operation() == Operation.UPDATE && object.isDeleting();
  }

  private List<LimitRange> ranges(Review review) {
    return lookup.list(LimitRange.TYPE, review.subject().namespace());
  }

  private static void refuseIfAny(Review review, List<String> violations) {
    if (!violations.isEmpty()) {
      var distinct = violations.stream().distinct().toList();
      throw review.forbidden(distinct.size() == 1
          ? distinct.getFirst()
          : distinct.stream().collect(Collectors.joining(", ", "[", "]")));
    }
  }
}
