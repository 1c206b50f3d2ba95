package dev.keelson.agent.csi.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the objects of the API that a mount needs. Throws what {@link ApiClient} throws. */
record Cluster(ApiClient client, ReferencedObjects objects, String node) {
  DriverSettings settings(String driver) throws InterruptedException {
    return new DriverSettings(driver, objects.object(ResourceTypes.CSI_DRIVERS, ObjectKey.of(driver))
        .map(found -> found.path("spec")).orElse(MissingNode.getInstance()));
  }

  /** The volume's VolumeAttachment, unless that is being deleted; never a cached one. */
  Optional<ObjectNode> attachment(VolumeId volume) {
    try {
      return Optional.of(client.get(ResourceTypes.VOLUME_ATTACHMENTS, ObjectKey.of(volume.attachmentName(node))))
          .filter(found -> !Metadata.isDeleting(found));
    } catch (Refusal refused) {
      // A node may read only its own attachments, so one that does not exist yet is forbidden.
      if (refused.reason() == Reason.NOT_FOUND || refused.reason() == Reason.FORBIDDEN) {
        return Optional.empty();
      }
      throw refused;
    }
  }

  /** The controller removes a volume from this list before it detaches it, and only while the volume is not in use. */
  boolean isListedAsAttached(VolumeId volume) {
    return client.get(ResourceTypes.NODES, ObjectKey.of(node)).at("/status/volumesAttached").findValuesAsText("name")
        .contains(volume.uniqueName());
  }

  /** The content of the Secret that a field of the volume's source names; empty if the field is not set. */
  Map<String, String> secret(PodVolume volume, String field) throws CsiFailure, InterruptedException {
    var reference = volume.volume().source().path(field);
    var content = new HashMap<String, String>();
    if (!reference.path("name").asText("").isEmpty()) {
      var key = new ObjectKey(reference.path("namespace").asText(""), reference.path("name").asText());
      objects.secret(key.namespace(), key.name())
          .orElseThrow(() -> new CsiFailure("fetching " + field + " " + key + " failed: secret not found"))
          .forEach((name, value) -> content.put(name, new String(value, UTF_8)));
    }
    return content;
  }

  static Map<String, String> strings(JsonNode object) {
    var strings = new HashMap<String, String>();
    object.properties().forEach(field -> strings.put(field.getKey(), field.getValue().asText()));
    return strings;
  }
}
