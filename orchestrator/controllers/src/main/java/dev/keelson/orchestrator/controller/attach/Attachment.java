package dev.keelson.orchestrator.controller.attach;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.util.regex.Pattern;

/** Reads a VolumeAttachment. */
record Attachment(ObjectNode object) {
  private static final Pattern GENERATED = Pattern.compile("csi-[0-9a-f]{64}");

  String name() {
    return Metadata.name(object);
  }

  String node() {
    return object.path("spec").path("nodeName").asText("");
  }

  /** Users may create attachments under other names, and delete them themselves. */
  boolean isManaged() {
    return GENERATED.matcher(name()).matches();
  }

  boolean isDetaching() {
    return Metadata.isDeleting(object);
  }

  boolean isAttached() {
    return object.path("status").path("attached").asBoolean() && !isDetaching();
  }

  /** The driver's last error in the current operation; missing if there is none. */
  JsonNode error() {
    return object.path("status").path(isDetaching() ? "detachError" : "attachError");
  }
}
