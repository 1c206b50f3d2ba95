package dev.keelson.orchestrator.admission.plugin.node;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorOperator;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorRequirement;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorTerm;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeReclaimPolicy;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.ReplicaEdits;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Restricts a node to creating volumes from its own directories, for claims whose pods were scheduled to it. Otherwise
 * a node could attract pods, and with them their secrets.
 */
final class NodeVolumes {
  /** The provisioner of local volumes, as in the agent. */
  private static final String PROVISIONER = "local.keelson.dev";

  private static final String CLASS = "local";
  private static final String IS_DEFAULT = "storageclass.kubernetes.io/is-default-class";
  private static final Set<String> CLASS_FIELDS =
      Set.of("apiVersion", "kind", "metadata", "provisioner", "reclaimPolicy", "volumeBindingMode");

  private final Lookup lookup;

  NodeVolumes(Lookup lookup) {
    this.lookup = lookup;
  }

  void check(Review review, String node) {
    var replicas = review.old(PersistentVolume.TYPE).flatMap(Replicas::of);
    if (review.operation() == Operation.UPDATE && replicas.isPresent()) {
      checkReplicas(review, node, replicas.get());
      return;
    }
    review.old(PersistentVolume.TYPE).ifPresent(volume -> requireOwn(review, node, volume));
    review.object(PersistentVolume.TYPE).ifPresent(volume -> requireOwn(review, node, volume));
    if (review.operation() != Operation.DELETE) {
      checkClaim(review, node, review.object(PersistentVolume.TYPE).orElseThrow());
      checkTransfer(review, node);
    }
    if (review.operation() == Operation.UPDATE) {
      throw review.forbidden("node \"" + node + "\" can only update replicated volumes");
    }
  }

  private static void checkReplicas(Review review, String node, Replicas before) {
    var volume = review.object(PersistentVolume.TYPE).orElseThrow();
    var after = Replicas.of(volume).orElse(Replicas.NONE);
    var violation = new ReplicaEdits(node, before, after).violation();
    if (violation.isPresent()) {
      throw review.forbidden("node \"" + node + "\" cannot " + violation.get());
    }
    var expected = after.annotate(review.old(PersistentVolume.TYPE).orElseThrow());
    VolumeAnnotations.put(expected, Replicas.ANNOTATION, volume.annotation(Replicas.ANNOTATION));
    if (!expected.spec().json().equals(volume.spec().json()) || !expected.editMetadata().removeManagedFields().json()
        .equals(volume.copy().editMetadata().removeManagedFields().json())) {
      throw review.forbidden("node \"" + node + "\" can only change the annotation " + Replicas.ANNOTATION);
    }
  }

  private static void requireOwn(Review review, String node, PersistentVolume volume) {
    var terms = volume.spec().nodeAffinity().required().nodeSelectorTerms();
    var conditions = (terms.size() == 1 ? terms.getFirst() : NodeSelectorTerm.ABSENT).matchExpressions();
    var condition = conditions.size() == 1 ? conditions.getFirst() : NodeSelectorRequirement.ABSENT;
    boolean own = volume.spec().hasLocal() && condition.key().equals("kubernetes.io/hostname")
        && condition.operator() == NodeSelectorOperator.IN && condition.values().equals(List.of(node))
        && !ReplicatedStorage.isReplicated(volume);
    if (!own) {
      throw review.forbidden("node \"" + node + "\" can only manage local volumes that are pinned to itself");
    }
  }

  private void checkClaim(Review review, String node, PersistentVolume volume) {
    var reference = volume.spec().claimRef();
    var claim = lookup.read(PersistentVolumeClaim.TYPE, reference.namespace(), reference.name());
    if (!claim.map(VolumeClaims::selectedNode).equals(Optional.of(node))) {
      throw review.forbidden("node \"" + node + "\" can only create volumes for claims scheduled to it");
    }
    // With the name of a deleted volume, the node would get the password of that volume's backups.
    var name = PersistentVolumes.nameFor(claim.orElseThrow().uid());
    if (review.operation() == Operation.CREATE && !volume.name().equals(name)) {
      throw review.forbidden("node \"" + node + "\" must name the volume of this claim \"" + name + "\"");
    }
  }

  /** Servers act on this annotation: they would restore any volume's backup onto the node. */
  private static void checkTransfer(Review review, String node) {
    var before = review.old(PersistentVolume.TYPE).map(volume -> volume.annotation(Transfer.ANNOTATION)).orElse("");
    if (!review.object(PersistentVolume.TYPE).orElseThrow().annotation(Transfer.ANNOTATION).equals(before)) {
      throw review.forbidden("node \"" + node + "\" cannot set the annotation " + Transfer.ANNOTATION);
    }
  }

  /**
   * The first node creates the StorageClass of local volumes. With another name, or as the newest default, it would get
   * claims that are meant for other storage.
   */
  void checkClass(Review review, String node) {
    if (review.operation() != Operation.CREATE || !isAgentsClass(review.object(StorageClass.TYPE).orElseThrow())) {
      throw review.forbidden("node \"" + node + "\" can only create the storage class \"" + CLASS + "\" of "
          + PROVISIONER + ", as its agent does");
    }
    if (isDefault(review.object(StorageClass.TYPE).orElseThrow()) && lookup.list(StorageClass.TYPE, "").stream()
        .anyMatch(other -> !other.name().equals(CLASS) && isDefault(other))) {
      throw review.forbidden("node \"" + node + "\" cannot create a default storage class because one already exists");
    }
  }

  private static boolean isAgentsClass(StorageClass storageClass) {
    var metadata = storageClass.metadata();
    return storageClass.name().equals(CLASS)
        && storageClass.provisioner().equals(PROVISIONER)
        && storageClass.volumeBindingMode() == VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER
        && storageClass.reclaimPolicy() == PersistentVolumeReclaimPolicy.DELETE
        && storageClass.json().propertyStream().allMatch(field -> CLASS_FIELDS.contains(field.getKey()))
        && Set.of(IS_DEFAULT).containsAll(metadata.annotations().keySet())
        && metadata.labels().isEmpty() && metadata.finalizers().isEmpty() && metadata.ownerReferences().isEmpty();
  }

  private static boolean isDefault(StorageClass storageClass) {
    return storageClass.annotation(IS_DEFAULT).equals("true");
  }
}
