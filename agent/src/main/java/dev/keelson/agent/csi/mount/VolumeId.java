package dev.keelson.agent.csi.mount;

import dev.keelson.orchestrator.volume.CsiVolume;

/** A volume as its driver knows it. */
record VolumeId(String driver, String handle) {
  /** A pod's own {@code csi} volume gets a handle from the node. */
  static VolumeId ephemeral(String driver, String podUid, String name) {
    return new VolumeId(driver, "csi-" + CsiVolume.sha256(podUid + name));
  }

  String uniqueName() {
    return CsiVolume.uniqueName(driver, handle);
  }

  String attachmentName(String node) {
    return CsiVolume.attachmentName(driver, handle, node);
  }

  /** A handle may contain any characters. */
  String directoryName() {
    return CsiVolume.sha256(handle);
  }
}
