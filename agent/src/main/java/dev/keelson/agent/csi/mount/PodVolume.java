package dev.keelson.agent.csi.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.List;
import java.util.Optional;

/**
 * A driver's volume as a pod asks for it.
 *
 * @param name in the pod's spec
 * @param ephemeral whether it is a pod's own {@code csi} volume, which is neither attached nor staged
 */
public record PodVolume(
    ObjectNode pod, String name, CsiVolume volume, Optional<ObjectNode> claim, boolean ephemeral, boolean readOnly) {
  /** For a PersistentVolume; {@code readOnly} is what the pod asks for. */
  public static PodVolume claimed(ObjectNode pod, String name, CsiVolume volume, ObjectNode claim, boolean readOnly) {
    return new PodVolume(
        pod, name, volume, Optional.of(claim), false, readOnly || volume.source().path("readOnly").asBoolean());
  }

  /** For an item of the pod's {@code volumes} that has {@code csi} or a type that is translated to CSI. */
  public static PodVolume inline(ObjectNode pod, JsonNode item) {
    var name = item.path("name").asText();
    var translated = CsiVolume.inline(item, Metadata.namespace(pod));
    var volume = translated.orElseGet(() -> new CsiVolume(name, spec(pod, name, item), CsiVolume.Origin.NATIVE));
    return new PodVolume(
        pod, name, volume, Optional.empty(), translated.isEmpty(), volume.source().path("readOnly").asBoolean());
  }

  private static JsonNode spec(ObjectNode pod, String name, JsonNode item) {
    ObjectNode source = item.path("csi").deepCopy();
    source.put("volumeHandle", VolumeId.ephemeral(source.path("driver").asText(), Metadata.uid(pod), name).handle());
    if (source.path("nodePublishSecretRef") instanceof ObjectNode secret) {
      secret.put("namespace", Metadata.namespace(pod));
    }
    var spec = JsonNodeFactory.instance.objectNode();
    spec.putArray("accessModes").add("ReadWriteOnce");
    return spec.set("csi", source);
  }

  Publication publication() {
    return new Publication(Metadata.uid(pod), claim.isPresent() ? volume.name() : name,
        new VolumeId(volume.driver(), volume.handle()), block());
  }

  boolean block() {
    return volume.spec().path("volumeMode").asText("").equals("Block");
  }

  boolean migrated() {
    return volume.origin() != CsiVolume.Origin.NATIVE;
  }

  List<String> accessModes() {
    return volume.spec().path("accessModes").valueStream().map(JsonNode::asText).toList();
  }

  String fsType() {
    return volume.source().path("fsType").asText("");
  }
}
