package dev.keelson.orchestrator.controller.attach;

import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.types.storage.v1.VolumeError;
import java.util.regex.Pattern;

/** Reads a VolumeAttachment. */
record Attachment(VolumeAttachment object) {
  private static final Pattern GENERATED = Pattern.compile("csi-[0-9a-f]{64}");

  String name() {
    return object.name();
  }

  /** Whether this controller generated the name. Users manage attachments with other names themselves. */
  boolean isManaged() {
    return GENERATED.matcher(name()).matches();
  }

  boolean isDetaching() {
    return object.isDeleting();
  }

  boolean isAttached() {
    return object.status().attached() && !isDetaching();
  }

  /** The driver's last error in the current operation; missing if there is none. */
  VolumeError error() {
    return isDetaching() ? object.status().detachError() : object.status().attachError();
  }
}
