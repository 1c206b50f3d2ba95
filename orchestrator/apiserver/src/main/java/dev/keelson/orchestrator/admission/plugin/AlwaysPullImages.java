package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PullPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Sets the pull policy of containers and image volumes to Always, so that a pod needs credentials of its own. */
final class AlwaysPullImages implements Mutator, Checker {
  private record Setting(String owner, String field, PullPolicy value, Consumer<PullPolicy> setter) {}

  @Override
  public void mutate(Review review) {
    policies(review).forEach(policy -> policy.setter().accept(PullPolicy.ALWAYS));
  }

  /** Checks again, because a webhook may have changed the pull policies after {@link #mutate}. */
  @Override
  public void check(Review review) {
    for (var policy : policies(review)) {
      if (policy.value() != PullPolicy.ALWAYS) {
        throw review.forbidden("AlwaysPullImages requires " + policy.field() + " \"Always\" for " + policy.owner());
      }
    }
  }

  /** Covers only new images: the policy is immutable, and a pod that is older than the plugin must accept updates. */
  private static List<Setting> policies(Review review) {
    var policies = new ArrayList<Setting>();
    var subject = review.subject();
    if (review.object().isEmpty() || !(subject.is(Pod.TYPE) || subject.is(Pod.TYPE, "ephemeralcontainers"))) {
      return policies;
    }
    var spec = review.object(Pod.TYPE).get().spec();
    var known = review.old(Pod.TYPE).stream().flatMap(old -> Containers.all(old.spec()).stream())
        .map(AlwaysPullImages::nameAndImage).collect(Collectors.toSet());
    for (var container : Containers.all(spec)) {
      if (!known.contains(nameAndImage(container))) {
        policies.add(new Setting("container " + container.name(), "imagePullPolicy", container.imagePullPolicy(),
            container::setImagePullPolicy));
      }
    }
    for (var volume : spec.volumes()) {
      if (review.operation() == Operation.CREATE && volume.hasImage()) {
        var image = volume.image();
        policies.add(new Setting("volume " + volume.name(), "pullPolicy", image.pullPolicy(), image::setPullPolicy));
      }
    }
    return policies;
  }

  private static List<String> nameAndImage(Container container) {
    return List.of(container.name(), container.image());
  }
}
