package dev.keelson.agent.csi.mount;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.csi.CsiFailure;
import java.util.List;

/**
 * The spec of a CSIDriver.
 *
 * @param spec a missing node if there is no such object; then the defaults apply
 */
record DriverSettings(String driver, JsonNode spec) {
  void requireSupport(PodVolume volume) throws CsiFailure {
    var wanted = volume.ephemeral() ? "Ephemeral" : "Persistent";
    var listed = spec.path("volumeLifecycleModes").valueStream().map(JsonNode::asText).toList();
    var modes = listed.isEmpty() ? List.of("Persistent") : listed;
    if (!modes.contains(wanted)) {
      throw new CsiFailure("volume mode \"" + wanted + "\" not supported by driver " + driver
          + (spec.isMissingNode() ? " (no CSIDriver object)" : " (only supports [\"" + modes.getFirst() + "\"])"));
    }
  }

  boolean attaches(PodVolume volume) {
    return !volume.ephemeral() && spec.path("attachRequired").asBoolean(true);
  }

  boolean updatesLimit() {
    return spec.path("nodeAllocatableUpdatePeriodSeconds").asLong() > 0;
  }

  boolean wantsPodInfo() {
    return spec.path("podInfoOnMount").asBoolean();
  }

  boolean requiresRepublish() {
    return spec.path("requiresRepublish").asBoolean();
  }

  List<JsonNode> tokenRequests() {
    return spec.path("tokenRequests").valueStream().toList();
  }

  boolean wantsTokensInSecrets() {
    return spec.path("serviceAccountTokenInSecrets").asBoolean();
  }

  /** Whether the node may change the group of the volume's files. */
  boolean allowsFsGroup(PodVolume volume) {
    return !volume.readOnly() && !volume.block() && switch (spec.path("fsGroupPolicy").asText("")) {
      case "None" -> false;
      case "File" -> true;
      default -> !volume.fsType().isEmpty()
          && volume.accessModes().stream().anyMatch(mode -> mode.startsWith("ReadWriteOnce"));
    };
  }
}
