package dev.keelson.orchestrator.rules.storage;

import dev.keelson.orchestrator.rules.check.DriverNames;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeSpecField;
import dev.keelson.orchestrator.rules.fields.storage.v1.VolumeAttachmentField;
import dev.keelson.orchestrator.rules.fields.storage.v1.VolumeAttachmentSpecField;
import dev.keelson.orchestrator.rules.pod.VolumeClaims;
import java.util.stream.Stream;

/** Validates VolumeAttachments. */
final class Attachments {
  private static final String ONE_SOURCE = "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
  private static final String INLINE = " in the context of inline volumes";

  private Attachments() {}

  static void validateCreate(VolumeAttachmentField attachment) {
    var spec = attachment.spec();
    DriverNames.check(spec.attacher());
    var volume = spec.source().persistentVolumeName();
    if (!spec.legacyRules() && volume.present()) {
      Values.subdomain(volume);
    }
    check(spec);
  }

  static void validateUpdate(VolumeAttachmentField attachment, VolumeAttachmentField old) {
    var spec = attachment.spec();
    if (spec.legacyRules()) {
      DriverNames.check(spec.attacher());
    } else {
      Values.requiredText(spec.attacher());
    }
    check(spec);
    Values.unchanged(spec, old.spec());
  }

  private static void check(VolumeAttachmentSpecField spec) {
    if (spec.legacyRules()) {
      Values.requiredText(spec.nodeName());
    } else {
      Values.subdomain(spec.nodeName());
    }
    var source = spec.source();
    var inline = source.inlineVolumeSpec();
    boolean named = source.persistentVolumeName().present();
    if (!named && !inline.present()) {
      source.required(ONE_SOURCE);
    } else if (named && inline.present()) {
      source.forbidden(ONE_SOURCE);
    } else if (!named && !spec.legacyRules()) {
      inline(inline);
    } else if (!spec.legacyRules()) {
      Values.requiredText(source.persistentVolumeName());
    }
  }

  private static void inline(PersistentVolumeSpecField spec) {
    Stream.of(spec.claimRef(), spec.nodeAffinity()).filter(FieldValue::present)
        .forEach(field -> field.forbidden("may not be specified" + INLINE));
    Stream.of(spec.capacity(), spec.storageClassName()).filter(field -> !field.blank())
        .forEach(field -> field.forbidden("may not be specified" + INLINE));
    if (!spec.csi().present()) {
      spec.csi().required("has to be specified" + INLINE);
    }
    Values.requiredText(spec.accessModes());
    VolumeClaims.modes(spec.accessModes());
    var policy = spec.persistentVolumeReclaimPolicy();
    if (!policy.blank() && !policy.is("Retain")) {
      policy.forbidden("may only be Retain" + INLINE);
    }
    if (spec.volumeMode().present() && !spec.volumeMode().is("Filesystem")) {
      spec.volumeMode().forbidden("may not specify volumeMode other than Filesystem" + INLINE);
    }
    VolumeSources.check(spec, "");
  }
}
