package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.FencingRequest;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Optional;

/**
 * Limits fencing to some namespaces, because it can reset the pod's machine. Pods that have it already are left alone.
 *
 * @param allowed empty for all namespaces
 */
public record FencingNamespaces(List<String> allowed) implements Checker {
  @Override
  public void check(Review review) {
    if (allows(review.subject().namespace())) {
      return;
    }
    // A binding copies its annotations to the pod, and an update of the status can change them too.
    boolean writesPod = review.subject().is(Binding.TYPE) || (review.subject().resource().group().isEmpty()
        && review.subject().resource().plural().equals(Pod.TYPE.plural()));
    if (writesPod && requests(review.object()) && !requests(review.old())) {
      throw review.forbidden("pods of this namespace may not request fencing: remove the annotation "
          + FencingRequest.ANNOTATION + ", or have the namespace added to the servers' --fencing-namespaces");
    }
  }

  boolean allows(String namespace) {
    return allowed.isEmpty() || allowed.contains(namespace);
  }

  private static boolean requests(Optional<ObjectNode> object) {
    return object.filter(tree -> ApiObject.of(tree).annotation(FencingRequest.ANNOTATION).equals("true")).isPresent();
  }
}
