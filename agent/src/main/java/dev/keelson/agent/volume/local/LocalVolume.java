package dev.keelson.agent.volume.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.nio.file.Path;
import java.util.Optional;

/** PersistentVolumes of the class {@code local}: each is a directory of one node. */
final class LocalVolume {
  /** The provisioner's name, by which it recognizes its claims and volumes. */
  static final String PROVISIONER = "local.keelson.dev";

  static final String CLASS = "local";

  private static final String IS_USUAL = "storageclass.kubernetes.io/is-default-class";
  private static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";
  private static final String HOST_NAME = "kubernetes.io/hostname";

  private LocalVolume() {}

  /**
   * The storage class. Volumes are created when the pod has a node.
   *
   * @param usual whether it is the default class
   */
  static ObjectNode storageClass(boolean usual) {
    var object = JsonNodeFactory.instance.objectNode().put("provisioner", PROVISIONER)
        .put("volumeBindingMode", "WaitForFirstConsumer").put("reclaimPolicy", "Delete");
    object.putObject("metadata").put("name", CLASS)
        .putObject("annotations").put(IS_USUAL, Boolean.toString(usual));
    return object;
  }

  static boolean isOwnClass(ObjectNode storageClass) {
    return Metadata.name(storageClass).equals(CLASS);
  }

  /** Whether claims get the class that name none. */
  static boolean isUsualClass(ObjectNode storageClass) {
    return annotation(storageClass, IS_USUAL).equals("true");
  }

  /** Whether a claim says that it waits for a volume on this node. Its author can write these annotations too. */
  static boolean isWanted(ObjectNode claim, String node) {
    return annotation(claim, "volume.kubernetes.io/storage-provisioner").equals(PROVISIONER)
        && annotation(claim, "volume.kubernetes.io/selected-node").equals(node)
        && claim.path("spec").path("volumeName").asText("").isEmpty()
        && !Metadata.isDeleting(claim);
  }

  /** A claim's storage class. The deprecated annotation wins over the field, as it does for the binder. */
  static String className(ObjectNode claim) {
    var old = annotation(claim, "volume.beta.kubernetes.io/storage-class");
    return old.isEmpty() ? claim.path("spec").path("storageClassName").asText("") : old;
  }

  /** Why no volume can be created for a claim of this class; empty if one can. */
  static Optional<String> obstacle(ObjectNode claim, ObjectNode storageClass) {
    var name = Metadata.name(storageClass);
    var provisioner = storageClass.path("provisioner").asText("");
    var spec = claim.path("spec");
    if (!provisioner.equals(PROVISIONER)) {
      return Optional.of("storage class \"" + name + "\" has the provisioner " + provisioner + ", not " + PROVISIONER);
    }
    if (spec.path("volumeMode").asText("").equals("Block")) {
      return Optional.of("volumes of the class " + name + " are directories, not block devices");
    }
    if (!spec.path("selector").isEmpty()) {
      return Optional.of("a new volume has no labels that the claim's selector could match; remove the selector");
    }
    if (spec.hasNonNull("dataSource") || spec.hasNonNull("dataSourceRef")) {
      return Optional.of("storage class \"" + name + "\" creates only empty volumes; remove the dataSource");
    }
    if (!spec.path("volumeAttributesClassName").asText("").isEmpty()) {
      return Optional.of("volumes of the class " + name + " are directories without attributes such as IOPS; create the"
          + " claim without volumeAttributesClassName");
    }
    return Optional.empty();
  }

  /** Derived from the claim's uid, so that retries create only one volume. */
  static String name(ObjectNode claim) {
    return "pvc-" + Metadata.uid(claim);
  }

  /**
   * The volume for a claim.
   *
   * @param reclaim the reclaim policy: {@code Delete} or {@code Retain}
   */
  static ObjectNode of(ObjectNode claim, String reclaim, String node, Path directory) {
    var volume = JsonNodeFactory.instance.objectNode();
    volume.putObject("metadata").put("name", name(claim)).putObject("annotations").put(PROVISIONED_BY, PROVISIONER);
    var desired = claim.path("spec");
    var spec = volume.putObject("spec").put("storageClassName", className(claim))
        .put("persistentVolumeReclaimPolicy", reclaim).put("volumeMode", "Filesystem");
    spec.set("accessModes", desired.path("accessModes").deepCopy());
    spec.putObject("capacity").set("storage", desired.path("resources").path("requests").path("storage"));
    spec.putObject("local").put("path", directory.toString());
    spec.putObject("nodeAffinity").putObject("required").putArray("nodeSelectorTerms").addObject()
        .putArray("matchExpressions").addObject().put("key", HOST_NAME).put("operator", "In")
        .putArray("values").add(node);
    spec.putObject("claimRef").put("apiVersion", "v1").put("kind", "PersistentVolumeClaim")
        .put("namespace", Metadata.namespace(claim)).put("name", Metadata.name(claim))
        .put("uid", Metadata.uid(claim));
    return volume;
  }

  /** Whether a volume of this node has been left by its claim and is to go. */
  static boolean isLeft(ObjectNode volume, String node) {
    return annotation(volume, PROVISIONED_BY).equals(PROVISIONER)
        && node(volume).equals(node)
        && volume.path("status").path("phase").asText("").equals("Released")
        && volume.path("spec").path("persistentVolumeReclaimPolicy").asText("").equals("Delete");
  }

  private static String node(JsonNode volume) {
    return volume.at("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0").asText("");
  }

  private static String annotation(JsonNode object, String name) {
    return object.path("metadata").path("annotations").path(name).asText("");
  }
}
