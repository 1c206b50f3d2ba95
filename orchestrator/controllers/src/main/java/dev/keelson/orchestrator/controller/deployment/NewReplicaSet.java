package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.controller.pods.HashName;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSetSpec;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.util.List;

/** Creates the ReplicaSet for a Deployment's current template. */
final class NewReplicaSet {
  private static final String HASH = "pod-template-hash";

  private NewReplicaSet() {}

  /** Whether the ReplicaSet has the Deployment's template. */
  static boolean hasTemplateOf(Deployment deployment, ReplicaSet set) {
    return comparable(deployment.spec().template()).sameAs(comparable(set.spec().template()));
  }

  /** Returns the template for comparison: without the hash label, the creation time and empty maps. */
  private static PodTemplateSpec comparable(PodTemplateSpec template) {
    var metadata = template.metadata().copy().removeCreationTimestamp();
    metadata.labels().remove(HASH);
    return PodTemplateSpec.empty().setSpec(template.spec()).setMetadata(metadata.omitEmpty());
  }

  /** Builds the ReplicaSet. Its name is a hash of the template and the collision count. */
  static ReplicaSet create(Rollout rollout) {
    var deployment = rollout.deployment();
    var hash = HashName.ofTemplate(comparable(deployment.spec().template()), deployment.status().collisionCount());
    var selector = deployment.spec().selector().copy();
    selector.editMatchLabels().put(HASH, hash);
    var template = deployment.spec().template().copy();
    template.editMetadata().editLabels().put(HASH, hash);
    var set = ReplicaSet.create()
        .setMetadata(ObjectMeta.empty()
            .setName(deployment.name() + "-" + hash)
            .setNamespace(deployment.namespace())
            .setOwnerReferences(List.of(OwnerReferences.controlledBy(deployment)))
            .setLabels(template.metadata().labels()))
        .setSpec(ReplicaSetSpec.empty().setSelector(selector).setTemplate(template));
    syncInherited(rollout, set);
    Annotations.putReplicaCounts(set, rollout.bounds());
    return set;
  }

  /** Updates what a ReplicaSet inherits from the Deployment: annotations, revision and minReadySeconds. */
  static void syncInherited(Rollout rollout, ReplicaSet set) {
    Annotations.copy(rollout.deployment(), set);
    Annotations.raiseRevision(set, revision(rollout));
    var seconds = rollout.deployment().spec().minReadySeconds();
    if (seconds != set.spec().minReadySeconds()) {
      set.editSpec().setMinReadySeconds(seconds);
    }
  }

  /** Returns the highest old revision plus one. */
  private static long revision(Rollout rollout) {
    return rollout.old().stream().mapToLong(Annotations::revision).max().orElse(0) + 1;
  }
}
