package dev.keelson.agent.csi.mount;

/**
 * Identifies a volume's mount in one pod, with all that is needed to unpublish it.
 *
 * @param name the name of the PersistentVolume, or of the pod's volume if that is inline
 * @param block whether it is a raw block device
 */
record Publication(String podUid, String name, VolumeId volume, boolean block) {
  Staging staging() {
    return new Staging(volume, block ? name : "");
  }
}
