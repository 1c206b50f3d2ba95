package dev.keelson.agent.csi.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.SecretReference;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.CSIDriverSpec;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the API objects that a mount needs. Throws what {@link ApiClient} throws. */
record ApiLookup(ApiClient client, ReferencedObjects objects, String node) {
  DriverSettings settings(String driver) throws InterruptedException {
    return new DriverSettings(driver, objects.object(CSIDriver.TYPE, ObjectKey.of(driver))
        .map(CSIDriver::spec).orElse(CSIDriverSpec.ABSENT));
  }

  /** Reads the volume's VolumeAttachment, bypassing the cache; empty if it is missing or being deleted. */
  Optional<VolumeAttachment> attachment(VolumeId volume) {
    try {
      return Optional.of(client.get(VolumeAttachment.TYPE, ObjectKey.of(volume.attachmentName(node))))
          .filter(found -> !found.isDeleting());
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
    return client.get(Node.TYPE, ObjectKey.of(node)).status().volumesAttached().find(volume.uniqueName()).isPresent();
  }

  /** Returns the Secret's data, or none if the reference is not set; {@code field} is for the error. */
  Map<String, String> secret(SecretReference reference, String field) throws CsiFailure, InterruptedException {
    var content = new HashMap<String, String>();
    if (!reference.name().isEmpty()) {
      var key = new ObjectKey(reference.namespace(), reference.name());
      objects.secret(key.namespace(), key.name())
          .orElseThrow(() -> new CsiFailure("fetching " + field + " " + key + " failed: secret not found"))
          .forEach((name, value) -> content.put(name, new String(value, UTF_8)));
    }
    return content;
  }
}
