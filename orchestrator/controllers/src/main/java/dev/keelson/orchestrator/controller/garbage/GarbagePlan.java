package dev.keelson.orchestrator.controller.garbage;

import dev.keelson.orchestrator.controller.garbage.Step.Policy;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.util.List;
import java.util.Map;

/** Decides what to do with one object, as Kubernetes' garbage collector does. */
final class GarbagePlan {
  private GarbagePlan() {}

  /**
   * The next step for an object that is not being deleted or that waits for its dependents.
   *
   * @param object the current version from the API server
   * @param owners the state of each owner, by uid
   * @param dependents objects that refer to it as their owner
   */
  static Step step(ApiObject object, Map<String, OwnerState> owners, List<ApiObject> dependents) {
    if (owners.isEmpty() || owners.containsValue(OwnerState.INVALID)) {
      return new Step.Nothing();
    }
    if (owners.containsValue(OwnerState.SOLID)) {
      var others = object.metadata().ownerReferences().stream().map(OwnerReference::uid)
          .filter(uid -> owners.get(uid) != OwnerState.SOLID).toList();
      return others.isEmpty() ? new Step.Nothing() : new Step.DropOwners(others);
    }
    if (owners.containsValue(OwnerState.WAITING) && !dependents.isEmpty()) {
      // If a dependent is waiting as well, this may be a cycle, in which all would wait forever.
      return new Step.DeleteInForeground(dependents.stream().anyMatch(Finalizers::isDeletingDependents));
    }
    return new Step.Delete(policy(object.metadata().finalizers()));
  }

  /** Returns the dependents that block the owner's deletion. */
  static List<ApiObject> blocking(ApiObject owner, List<ApiObject> dependents) {
    var uid = owner.uid();
    return dependents.stream()
        .filter(dependent -> dependent.metadata().ownerReferences().stream()
            .anyMatch(reference -> reference.uid().equals(uid) && reference.blockOwnerDeletion().orElse(false)))
        .toList();
  }

  /** Returns the propagation policy that the object's finalizers request. */
  private static Policy policy(List<String> finalizers) {
    if (finalizers.contains(Finalizers.ORPHAN)) {
      return Policy.ORPHAN;
    }
    return finalizers.contains(Finalizers.FOREGROUND) ? Policy.FOREGROUND : Policy.BACKGROUND;
  }
}
