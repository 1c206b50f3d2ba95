package dev.keelson.orchestrator.volume;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.Quantity;
import java.util.List;
import java.util.Optional;

/** Reads a PersistentVolumeClaim. */
public record ClaimView(JsonNode object) {
  /** The name of the claim that an item of a pod's {@code spec.volumes} uses; empty if it uses none. */
  public static Optional<String> nameIn(JsonNode pod, JsonNode volume) {
    if (volume.has("ephemeral")) {
      return Optional.of(Metadata.name(pod) + "-" + volume.path("name").asText());
    }
    return Optional.of(volume.path("persistentVolumeClaim").path("claimName").asText(""))
        .filter(name -> !name.isEmpty());
  }

  /** Empty for volumes without a class. */
  public String storageClass() {
    return storageClass(object);
  }

  /** Whether it leaves the class to the cluster's default. An empty name means no class. */
  public boolean wantsDefaultClass() {
    return !object.path("spec").hasNonNull("storageClassName")
        && !object.path("metadata").path("annotations").has(VolumeAnnotations.OLD_CLASS);
  }

  static String storageClass(JsonNode object) {
    var old = VolumeAnnotations.get(object, VolumeAnnotations.OLD_CLASS);
    return old.isEmpty() ? object.path("spec").path("storageClassName").asText("") : old;
  }

  /** The volume that it is bound to, or is to be; empty for any. */
  public String volume() {
    return object.path("spec").path("volumeName").asText("");
  }

  /** Both sides know of each other. */
  public boolean isBound() {
    return !VolumeAnnotations.get(object, VolumeAnnotations.BIND_COMPLETED).isEmpty();
  }

  public String phase() {
    return object.path("status").path("phase").asText("");
  }

  /** The node that was chosen for its pod; empty until then. */
  public String selectedNode() {
    return VolumeAnnotations.get(object, VolumeAnnotations.SELECTED_NODE);
  }

  public Quantity requested() {
    return Quantity.parse(object.path("spec").path("resources").path("requests").path("storage").asText("0"));
  }

  List<String> accessModes() {
    return object.path("spec").path("accessModes").valueStream().map(JsonNode::asText).toList();
  }

  String volumeMode() {
    return volumeMode(object);
  }

  static String volumeMode(JsonNode object) {
    return object.path("spec").path("volumeMode").asText("Filesystem");
  }
}
