package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.authz.Escalation;
import dev.keelson.orchestrator.authz.RbacKind;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import java.util.Arrays;
import java.util.Optional;

/**
 * Prevents users from granting permissions that they do not have. In kube-apiserver this is not a plugin but part of
 * the storage of roles.
 */
public final class RoleEscalation implements Checker {
  private final Escalation escalation;

  public RoleEscalation(Escalation escalation) {
    this.escalation = escalation;
  }

  @Override
  public void check(Review review) {
    if (review.subject().resource().group().equals(RbacKind.GROUP) && review.operation() != Operation.DELETE
        && review.object().isPresent()) {
      var object = review.object().get();
      kind(review).filter(_ -> !isHousekeeping(review.old(), object)).ifPresent(kind -> check(review, kind, object));
    }
  }

  private void check(Review review, RbacKind kind, ObjectNode object) {
    switch (kind) {
      case ROLE, CLUSTER_ROLE -> {
        escalation.requireRole(review.user(), kind, ClusterRole.of(object));
        if (review.old(ClusterRole.TYPE).filter(ClusterRole::hasAggregationRule).isPresent()) {
          escalation.requireAggregated(review.user(), ClusterRole.of(object));
        }
      }
      case ROLE_BINDING, CLUSTER_ROLE_BINDING -> escalation.requireBinding(review.user(), kind, RoleBinding.of(object));
    }
  }

  private static Optional<RbacKind> kind(Review review) {
    return Arrays.stream(RbacKind.values())
        .filter(kind -> review.subject().is(RbacKind.GROUP, kind.plural()))
        .findFirst();
  }

  private static boolean isHousekeeping(Optional<ObjectNode> old, ObjectNode object) {
    return old.isPresent() && withoutHousekeeping(old.get()).equals(withoutHousekeeping(object));
  }

  /** Returns a copy without the fields that the garbage collector and the server itself change. */
  private static ApiObject withoutHousekeeping(ObjectNode object) {
    var copy = ApiObject.of(object).copy();
    copy.editMetadata().removeOwnerReferences().removeFinalizers().removeManagedFields().removeResourceVersion()
        .removeGeneration();
    return copy;
  }
}
