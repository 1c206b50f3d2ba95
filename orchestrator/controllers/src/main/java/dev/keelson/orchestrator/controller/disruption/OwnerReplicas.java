package dev.keelson.orchestrator.controller.disruption;

import dev.keelson.orchestrator.client.discovery.ScaleClient;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.autoscaling.v1.Scale;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Finds how many pods the owners of some pods want: replica sets and their deployments, replication controllers,
 * stateful sets, and everything else with a scale.
 */
final class OwnerReplicas {
  private final List<Lister<?>> watched;
  private final ScaleClient others;

  /**
   * The result of the lookup.
   *
   * @param wanted the total desired replicas of all owners
   * @param hasUnmanaged whether there are pods without an owner
   * @param unknown why the sum is not known; empty when it is
   */
  record Sum(int wanted, boolean hasUnmanaged, Optional<String> unknown) {}

  OwnerReplicas(Informers informers, ScaleClient others) {
    this.others = others;
    watched = List.of(informers.of(ReplicaSet.TYPE), informers.of(Deployment.TYPE), informers.of(StatefulSet.TYPE),
        informers.of(ReplicationController.TYPE));
  }

  Sum of(List<Pod> pods) {
    var wantedByUid = new HashMap<String, Integer>();
    var seen = new HashSet<String>();
    boolean hasUnmanaged = false;
    for (var pod : pods) {
      var uid = OwnerReferences.controllerUid(pod);
      hasUnmanaged |= uid.isEmpty();
      if (!uid.isEmpty() && seen.add(uid)) {
        var owner = scaledOwner(pod).or(() -> scale(pod));
        if (owner.isEmpty()) {
          var why = "found no controllers for pod \"" + pod.name() + "\"";
          return new Sum(0, hasUnmanaged, Optional.of(why));
        }
        wantedByUid.put(owner.get().uid(), replicas(owner.get()));
      }
    }
    int wanted = wantedByUid.values().stream().mapToInt(Integer::intValue).sum();
    return new Sum(wanted, hasUnmanaged, Optional.empty());
  }

  /** A Scale omits 0. The watched kinds have the same field and default as a ReplicaSet. */
  private static int replicas(ApiObject owner) {
    return owner instanceof Scale scale ? scale.spec().replicas()
        : ReplicaSet.of(owner.json()).spec().replicas().orElse(1);
  }

  /** The scale of an owner of another kind. It is read each time, because these kinds are not watched. */
  private Optional<Scale> scale(Pod pod) {
    var reference = pod.controller().orElseThrow();
    try {
      var type = others.type(reference.apiVersion(), reference.kind());
      var key = new ObjectKey(pod.namespace(), reference.name());
      return Optional.of(others.read(type, key)).filter(scale -> scale.uid().equals(reference.uid()));
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.NOT_FOUND) {
        throw refusal;
      }
      return Optional.empty();
    }
  }

  /** Returns the pod's owner, or the Deployment above it, because a ReplicaSet has only a part of the replicas. */
  private Optional<ApiObject> scaledOwner(Pod pod) {
    var owner = owner(pod);
    return owner.flatMap(this::owner).or(() -> owner);
  }

  private Optional<ApiObject> owner(ApiObject object) {
    for (var lister : watched) {
      var owner = OwnerReferences.controllerName(object, lister.type())
          .<ApiObject>flatMap(name -> lister.get(new ObjectKey(object.namespace(), name)))
          .filter(each -> each.uid().equals(OwnerReferences.controllerUid(object)));
      if (owner.isPresent()) {
        return owner;
      }
    }
    return Optional.empty();
  }
}
