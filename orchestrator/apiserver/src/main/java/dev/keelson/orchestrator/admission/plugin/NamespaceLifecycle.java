package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.authorization.v1.LocalSubjectAccessReview;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.NamespacePhase;
import java.util.List;
import java.util.Set;

/** Rejects new objects in namespaces that do not exist or are being deleted, and the deletion of system namespaces. */
final class NamespaceLifecycle implements Mutator {
  private static final Set<String> IMMORTAL = Set.of("default", "kube-system", "kube-public");

  private final Lookup lookup;

  NamespaceLifecycle(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void mutate(Review review) {
    var subject = review.subject();
    if (subject.is(Namespace.TYPE)) {
      if (review.operation() == Operation.DELETE && IMMORTAL.contains(subject.name())) {
        throw review.forbidden("this namespace may not be deleted");
      }
      return;
    }
    boolean within = subject.resource().namespaced() && !subject.namespace().isEmpty();
    if (within && review.operation() != Operation.DELETE && !isAccessReview(subject)) {
      check(review, subject.namespace());
    }
  }

  /** Permissions may be checked for namespaces that do not exist. */
  private static boolean isAccessReview(Review.Subject subject) {
    return subject.is(LocalSubjectAccessReview.TYPE);
  }

  private void check(Review review, String namespace) {
    var found = lookup.viewOrRead(Namespace.TYPE, "", namespace)
        .orElseThrow(() -> Refusals.notFound("", "namespaces", namespace));
    if (review.operation() != Operation.CREATE || found.status().phase() != NamespacePhase.TERMINATING) {
      return;
    }
    var refused = review.forbidden(
        "unable to create new content in namespace " + namespace + " because it is being terminated");
    var cause = new Cause(Refusal.NAMESPACE_TERMINATING, "namespace " + namespace + " is being terminated",
        "metadata.namespace");
    throw new Refusal(refused.reason(), refused.text(), refused.details().orElse(Details.NONE).with(List.of(cause)));
  }
}
