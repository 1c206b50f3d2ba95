package dev.keelson.orchestrator.admission.plugin.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
    review.old().ifPresent(volume -> requireOwn(review, node, volume));
    review.object().ifPresent(volume -> requireOwn(review, node, volume));
    if (review.operation() != Operation.DELETE) {
      checkClaim(review, node, review.object().orElseThrow().path("spec").path("claimRef"));
    }
  }

  private static void requireOwn(Review review, String node, ObjectNode volume) {
    var terms = volume.at("/spec/nodeAffinity/required/nodeSelectorTerms");
    var conditions = terms.path(0).path("matchExpressions");
    var condition = conditions.path(0);
    boolean own = volume.path("spec").has("local") && terms.size() == 1 && conditions.size() == 1
        && condition.path("key").asText("").equals("kubernetes.io/hostname")
        && condition.path("operator").asText("").equals("In")
        && condition.path("values").size() == 1 && condition.path("values").path(0).asText("").equals(node);
    if (!own) {
      throw review.forbidden("node \"" + node + "\" can only manage local volumes that are pinned to itself");
    }
  }

  private void checkClaim(Review review, String node, JsonNode reference) {
    var selected = lookup.read("", "persistentvolumeclaims", reference.path("namespace").asText(""),
        reference.path("name").asText("")).map(claim -> VolumeAnnotations.get(claim, VolumeAnnotations.SELECTED_NODE));
    if (!selected.equals(Optional.of(node))) {
      throw review.forbidden("node \"" + node + "\" can only create volumes for claims scheduled to it");
    }
  }

  /**
   * The first node creates the StorageClass of local volumes. With another name, or as the newest default, it would get
   * claims that are meant for other storage.
   */
  void checkClass(Review review, String node) {
    if (review.operation() != Operation.CREATE || !isAgentsClass(review.object().orElseThrow())) {
      throw review.forbidden("node \"" + node + "\" can only create the storage class \"" + CLASS + "\" of "
          + PROVISIONER + ", as its agent does");
    }
    if (isDefault(review.object().orElseThrow()) && lookup.list("storage.k8s.io", "storageclasses", "").stream()
        .anyMatch(other -> !Metadata.name(other).equals(CLASS) && isDefault(other))) {
      throw review.forbidden("node \"" + node + "\" cannot create a default storage class because one already exists");
    }
  }

  private static boolean isAgentsClass(ObjectNode storageClass) {
    var metadata = storageClass.path("metadata");
    return Metadata.name(storageClass).equals(CLASS)
        && storageClass.path("provisioner").asText("").equals(PROVISIONER)
        && storageClass.path("volumeBindingMode").asText("").equals("WaitForFirstConsumer")
        && storageClass.path("reclaimPolicy").asText("").equals("Delete")
        && hasOnly(storageClass, CLASS_FIELDS)
        && hasOnly(metadata.path("annotations"), Set.of(IS_DEFAULT))
        && Stream.of("labels", "finalizers", "ownerReferences").allMatch(field -> metadata.path(field).isEmpty());
  }

  private static boolean hasOnly(JsonNode object, Set<String> fields) {
    return object.propertyStream().allMatch(field -> fields.contains(field.getKey()));
  }

  private static boolean isDefault(ObjectNode storageClass) {
    return storageClass.path("metadata").path("annotations").path(IS_DEFAULT).asText("").equals("true");
  }
}
