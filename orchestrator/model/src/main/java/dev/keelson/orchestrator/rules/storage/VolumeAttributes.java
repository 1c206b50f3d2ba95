package dev.keelson.orchestrator.rules.storage;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeClaimField;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeSpecField;
import dev.keelson.orchestrator.rules.fields.storage.v1.VolumeAttributesClassField;
import java.nio.charset.StandardCharsets;

/** Validates VolumeAttributesClasses, and the references to them in volumes and claims. */
final class VolumeAttributes {
  private static final int PARAMETERS_MAX = 512;
  private static final int PARAMETER_BYTES_MAX = 256 * 1024;

  private VolumeAttributes() {}

  static void check(VolumeAttributesClassField attributes) {
    StorageClasses.provisioner(attributes.driverName());
    parameters(attributes.parameters());
  }

  private static void parameters(FieldValue parameters) {
    if (parameters.blank()) {
      parameters.required("must contain at least one key/value pair");
    } else if (parameters.size() > PARAMETERS_MAX) {
      parameters.tooLong(PARAMETERS_MAX);
      return;
    }
    if (parameters.key("").present()) {
      parameters.invalid("", "field can not be empty.");
    }
    long bytes = parameters.keys().stream()
        .mapToLong(key -> (key + parameters.key(key).text()).getBytes(StandardCharsets.UTF_8).length).sum();
    if (bytes > PARAMETER_BYTES_MAX) {
      parameters.tooLong(PARAMETER_BYTES_MAX);
    }
  }

  static void validateUpdate(VolumeAttributesClassField attributes, VolumeAttributesClassField old) {
    StorageClasses.forbidUpdates(old, attributes.driverName(), attributes.parameters());
  }

  /** Allows removing the class only while none has been applied. */
  static void checkClaimUpdate(PersistentVolumeClaimField claim, PersistentVolumeClaimField old) {
    var name = claim.spec().volumeAttributesClassName();
    if (name.blank() && !name.node().equals(old.spec().volumeAttributesClassName().node())
        && old.status().currentVolumeAttributesClassName().present()) {
      name.forbidden("update to " + (name.present() ? "empty string" : "nil")
          + " is forbidden when status.currentVolumeAttributesClassName is not nil");
    }
  }

  static void checkVolume(PersistentVolumeSpecField spec) {
    var name = spec.volumeAttributesClassName();
    if (!name.present()) {
      return;
    }
    if (name.blank()) {
      name.required("an empty string is disallowed");
    } else {
      Values.subdomain(name);
    }
    if (!spec.csi().present()) {
      spec.csi().required("has to be specified when using volumeAttributesClassName");
    }
  }

  static void checkVolumeUpdate(PersistentVolumeSpecField spec, PersistentVolumeSpecField before) {
    if (before.volumeAttributesClassName().present() && !spec.volumeAttributesClassName().present()) {
      spec.volumeAttributesClassName().forbidden("update from non-nil value to nil is forbidden");
    }
  }
}
