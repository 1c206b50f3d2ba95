package dev.keelson.agent.csi.mount;

/**
 * The place of a volume in one pod: all that is needed to unpublish it.
 *
 * @param name of the PersistentVolume, or of the pod's volume if that is inline
 * @param block whether it is a raw block device
 */
record Publication(String podUid, String name, VolumeId volume, boolean block) {
  Staging staging() {
    return new Staging(volume, block ? name : "");
  }
}
