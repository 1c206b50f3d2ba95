package dev.keelson.orchestrator.volume;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.Quantity;
import java.util.List;
import java.util.Optional;

/** Reads a PersistentVolume. */
public record VolumeView(JsonNode object) {
  public String name() {
    return Metadata.name(object);
  }

  public String phase() {
    return object.path("status").path("phase").asText("");
  }

  public String storageClass() {
    return ClaimView.storageClass(object);
  }

  public Quantity capacity() {
    return Quantity.parse(object.path("spec").path("capacity").path("storage").asText("0"));
  }

  /** The claim that it belongs to; missing for none. */
  public JsonNode claim() {
    return object.path("spec").path("claimRef");
  }

  /** The node whose agent has provisioned the volume and has to delete it now; empty if there is none. */
  public Optional<String> nodeToDeleteIt() {
    boolean due = VolumeAnnotations.get(object, VolumeAnnotations.PROVISIONED_BY)
        .equals(VolumeAnnotations.LOCAL_PROVISIONER) && phase().equals("Released")
        && object.path("spec").path("persistentVolumeReclaimPolicy").asText("").equals("Delete");
    var node = object.at("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0").asText("");
    return due && !node.isEmpty() ? Optional.of(node) : Optional.empty();
  }

  public boolean isFree() {
    return !claim().isObject();
  }

  /** Whether it belongs to this claim: by name, and also by uid once the claim was seen. */
  public boolean isFor(ClaimView claim) {
    var uid = claim().path("uid").asText("");
    return claim().path("name").asText("").equals(Metadata.name(claim.object()))
        && claim().path("namespace").asText("").equals(Metadata.namespace(claim.object()))
        && (uid.isEmpty() || uid.equals(Metadata.uid(claim.object())));
  }

  /** Why the volume does not fit the claim, apart from being in use; empty if it fits. */
  public String mismatch(ClaimView claim) {
    if (capacity().compareTo(claim.requested()) < 0) {
      return "requested PV is too small";
    }
    if (!storageClass().equals(claim.storageClass())) {
      return "storageClassName does not match";
    }
    if (!hasAttributesOf(claim)) {
      return "volumeAttributesClassName does not match";
    }
    if (!ClaimView.volumeMode(object).equals(claim.volumeMode())) {
      return "incompatible volumeMode";
    }
    return accessModes().containsAll(claim.accessModes()) ? "" : "incompatible accessMode";
  }

  boolean hasAttributesOf(ClaimView claim) {
    return AttributesClasses.wanted(object).equals(AttributesClasses.wanted(claim.object()));
  }

  private List<String> accessModes() {
    return object.path("spec").path("accessModes").valueStream().map(JsonNode::asText).toList();
  }
}
