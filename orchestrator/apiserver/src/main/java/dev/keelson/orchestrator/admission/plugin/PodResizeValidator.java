package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.stream.Stream;

/** Refuses a resize that the pod's node could not grant even if it ran no other pod. */
final class PodResizeValidator implements Checker {
  private final Lookup lookup;

  PodResizeValidator(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void check(Review review) {
    if (!review.subject().is(Pod.TYPE, "resize")) {
      return;
    }
    var spec = review.object(Pod.TYPE).orElseThrow().spec();
    var node = spec.nodeName();
    if (node.isEmpty() || spec.equals(review.old(Pod.TYPE).orElseThrow().spec())) {
      return;
    }
    var found = lookup.findOrRead(Node.TYPE, "", node)
        .orElseThrow(() -> review.forbidden("node \"" + node + "\" not found"));
    var system = found.metadata().labels().find("kubernetes.io/os").orElse("linux");
    if (!system.equals("linux")) {
      throw refusal(review, "UnsupportedPlatform", "a resize needs Linux, but node \"" + node + "\" runs " + system);
    }
    requireFit(review, PodAmounts.requests(spec), Amounts.of(found.status().allocatable()));
  }

  private static void requireFit(Review review, Amounts requests, Amounts allocatable) {
    var excess = Stream.of("cpu", "memory").filter(name -> requests.get(name).compareTo(allocatable.get(name)) > 0)
        .map(name -> name + ", requested: " + number(requests, name) + ", allocatable: " + number(allocatable, name))
        .toList();
    if (!excess.isEmpty()) {
      throw refusal(review, "NodeCapacity",
          "node didn't have enough allocatable resources: " + String.join("; ", excess));
    }
  }

  /** The Vertical Pod Autoscaler recognizes the refusal by its cause. */
  private static Refusal refusal(Review review, String cause, String message) {
    var why = review.forbidden(message);
    return new Refusal(why.reason(), why.text(),
        Details.of(review.subject().name(), "", "pods").with(List.of(new Cause(cause, "", ""))));
  }

  private static long number(Amounts amounts, String name) {
    return name.equals("cpu") ? amounts.get(name).milliValue() : amounts.get(name).value();
  }
}
