package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.Containers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Sets the pull policy of containers and image volumes to Always, so that a pod needs credentials of its own. */
final class AlwaysPullImages implements Mutator, Checker {
  private static final String ALWAYS = "Always";

  private record PullPolicy(String owner, ObjectNode parent, String field) {}

  @Override
  public void mutate(Review review) {
    policies(review).forEach(policy -> policy.parent().put(policy.field(), ALWAYS));
  }

  /** A webhook may have changed them afterwards. */
  @Override
  public void check(Review review) {
    for (var policy : policies(review)) {
      if (!policy.parent().path(policy.field()).asText().equals(ALWAYS)) {
        throw review.forbidden("AlwaysPullImages requires " + policy.field() + " \"Always\" for " + policy.owner());
      }
    }
  }

  /** Only of new images: the policy is immutable, and a pod that is older than the plugin must accept updates. */
  private static List<PullPolicy> policies(Review review) {
    var policies = new ArrayList<PullPolicy>();
    var subject = review.subject();
    if (review.object().isEmpty() || !(subject.is("", "pods") || subject.is("", "pods", "ephemeralcontainers"))) {
      return policies;
    }
    var spec = review.object().get().path("spec");
    var known = review.old().stream().flatMap(old -> Containers.all(old.path("spec")).stream())
        .map(AlwaysPullImages::nameAndImage).collect(Collectors.toSet());
    for (var container : Containers.all(spec)) {
      if (!known.contains(nameAndImage(container))) {
        policies.add(new PullPolicy("container " + Containers.name(container), container, "imagePullPolicy"));
      }
    }
    for (var volume : spec.path("volumes")) {
      if (review.operation() == Operation.CREATE && volume.path("image") instanceof ObjectNode image) {
        policies.add(new PullPolicy("volume " + volume.path("name").asText(), image, "pullPolicy"));
      }
    }
    return policies;
  }

  private static List<String> nameAndImage(JsonNode container) {
    return List.of(Containers.name(container), container.path("image").asText());
  }
}
