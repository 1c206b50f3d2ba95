package dev.keelson.agent.csi.mount;

/**
 * Identifies a volume's staging mount on the node, with all that is needed to unstage it.
 *
 * @param device the name of the PersistentVolume if it is a raw block device; otherwise empty
 */
record Staging(VolumeId volume, String device) {
  boolean block() {
    return !device.isEmpty();
  }
}
