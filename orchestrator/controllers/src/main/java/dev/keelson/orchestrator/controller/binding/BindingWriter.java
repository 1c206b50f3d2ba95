package dev.keelson.orchestrator.controller.binding;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.volume.AttributesClasses;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeView;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes a binding: first the claim's name into the volume, then the volume's into the claim. Steps that are already
 * done are skipped.
 */
final class BindingWriter {
  private final ApiClient client;

  BindingWriter(ApiClient client) {
    this.client = client;
  }

  void bind(ObjectNode volume, ObjectNode claim) {
    var held = hold(volume, claim);
    phase(held, "Bound", "");
    bindClaim(claim, held);
  }

  /** From here on no other claim can get it. */
  private ObjectNode hold(ObjectNode volume, ObjectNode claim) {
    var known = new VolumeView(volume).claim();
    if (known.path("uid").asText("").equals(Metadata.uid(claim))) {
      return volume;
    }
    var held = volume.deepCopy();
    if (!known.isObject()) {
      VolumeAnnotations.put(held, VolumeAnnotations.BOUND_BY_CONTROLLER, "yes");
    }
    held.withObjectProperty("spec").putObject("claimRef").put("kind", "PersistentVolumeClaim")
        .put("namespace", Metadata.namespace(claim)).put("name", Metadata.name(claim)).put("uid", Metadata.uid(claim))
        .put("apiVersion", "v1").put("resourceVersion", Metadata.resourceVersion(claim));
    return client.update(ResourceTypes.PERSISTENT_VOLUMES, held);
  }

  /** The claim no longer has the volume; a name that a user wrote into it stays. */
  void unbind(ObjectNode volume) {
    var free = volume.deepCopy();
    var annotations = Metadata.of(free).withObjectProperty("annotations");
    if (annotations.remove(VolumeAnnotations.BOUND_BY_CONTROLLER) == null) {
      free.withObjectProperty("spec").withObjectProperty("claimRef").remove("uid");
    } else {
      free.withObjectProperty("spec").remove("claimRef");
    }
    phase(client.update(ResourceTypes.PERSISTENT_VOLUMES, free), "Available", "");
  }

  void phase(ObjectNode volume, String phase, String message) {
    write(volume, status -> {
      status.put("phase", phase);
      if (message.isEmpty()) {
        status.remove("message");
      } else {
        status.put("message", message);
      }
    }, changed -> client.updateStatus(ResourceTypes.PERSISTENT_VOLUMES, changed));
  }

  private void bindClaim(ObjectNode claim, ObjectNode volume) {
    var updated = claim.deepCopy();
    var spec = updated.withObjectProperty("spec");
    if (spec.path("volumeName").asText("").isEmpty()) {
      spec.put("volumeName", Metadata.name(volume));
      VolumeAnnotations.put(updated, VolumeAnnotations.BOUND_BY_CONTROLLER, "yes");
    }
    VolumeAnnotations.put(updated, VolumeAnnotations.BIND_COMPLETED, "yes");
    bound(updated.equals(claim) ? claim : client.update(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, updated), volume);
  }

  /** Capacity and attributes class are only written once; the driver's resizer updates them later. */
  private void bound(ObjectNode claim, ObjectNode volume) {
    if (!claim.path("status").path("phase").asText("").equals("Bound")) {
      phase(claim, "Bound", status -> {
        status.set("accessModes", volume.path("spec").path("accessModes").deepCopy());
        status.set("capacity", volume.path("spec").path("capacity").deepCopy());
        fileSystemSize(volume).ifPresent(size -> status.withObjectProperty("capacity").put("storage", size));
        if (!AttributesClasses.wanted(volume).isEmpty()) {
          status.put("currentVolumeAttributesClassName", AttributesClasses.wanted(volume));
        }
      });
    }
  }

  /** A claim that is smaller than its volume makes the next node that mounts it finish the expansion. */
  private static Optional<String> fileSystemSize(ObjectNode volume) {
    var size = VolumeAnnotations.get(volume, VolumeAnnotations.PRE_RESIZE_CAPACITY);
    try {
      return size.isEmpty() ? Optional.empty() : Optional.of(Quantity.canonical(size));
    } catch (InvalidValue _) {
      return Optional.empty();
    }
  }

  /** Of a claim. */
  void phase(ObjectNode claim, String phase, Consumer<ObjectNode> more) {
    write(claim, status -> {
      status.put("phase", phase);
      more.accept(status);
    }, changed -> client.updateStatus(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, changed));
  }

  private static void write(ObjectNode object, Consumer<ObjectNode> change, Consumer<ObjectNode> writer) {
    var changed = object.deepCopy();
    change.accept(changed.withObjectProperty("status"));
    if (!changed.equals(object)) {
      writer.accept(changed);
    }
  }
}
