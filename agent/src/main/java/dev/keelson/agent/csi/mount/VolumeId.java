package dev.keelson.agent.csi.mount;

import dev.keelson.orchestrator.volume.CsiVolume;

/** A volume as its driver knows it. */
record VolumeId(String driver, String handle) {
  /** Returns the ID of an inline {@code csi} volume, whose handle the node generates. */
  static VolumeId ephemeral(String driver, String podUid, String name) {
    return new VolumeId(driver, "csi-" + CsiVolume.sha256(podUid + name));
  }

  String uniqueName() {
    return CsiVolume.uniqueName(driver, handle);
  }

  String attachmentName(String node) {
    return CsiVolume.attachmentName(driver, handle, node);
  }

  /** Returns a hash, because a handle may contain any characters. */
  String directoryName() {
    return CsiVolume.sha256(handle);
  }
}
