package dev.keelson.agent.csi.mount;

import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.orchestrator.types.storage.v1.CSIDriverSpec;
import java.util.List;

/** The spec of a CSIDriver. Without such an object, {@code spec} is absent and the defaults apply. */
record DriverSettings(String driver, CSIDriverSpec spec) {
  void requireSupport(PodVolume volume) throws CsiFailure {
    var wanted = volume.ephemeral() ? "Ephemeral" : "Persistent";
    var listed = spec.volumeLifecycleModes();
    var modes = listed.isEmpty() ? List.of("Persistent") : listed;
    if (!modes.contains(wanted)) {
      throw new CsiFailure("volume mode \"" + wanted + "\" not supported by driver " + driver
          + (spec.isPresent() ? " (only supports [\"" + modes.getFirst() + "\"])" : " (no CSIDriver object)"));
    }
  }

  boolean attaches(PodVolume volume) {
    return !volume.ephemeral() && spec.attachRequired().orElse(true);
  }

  boolean updatesLimit() {
    return spec.nodeAllocatableUpdatePeriodSeconds().orElse(0) > 0;
  }

  /** Whether the node may change the group of the volume's files. */
  boolean allowsFsGroup(PodVolume volume) {
    return !volume.readOnly() && !volume.block() && switch (spec.fsGroupPolicy().orElse("")) {
      case "None" -> false;
      case "File" -> true;
      default -> !volume.fsType().isEmpty()
          && volume.accessModes().texts().stream().anyMatch(mode -> mode.startsWith("ReadWriteOnce"));
    };
  }
}
