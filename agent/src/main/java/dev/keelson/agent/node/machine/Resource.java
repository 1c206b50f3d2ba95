package dev.keelson.agent.node.machine;

/** The resources that can run short. */
public enum Resource {
  MEMORY,
  /** Bytes of the file system with the node's data, volumes and logs (nodefs). */
  DISK,
  /** Inodes of nodefs. */
  FILES,
  /** Bytes of the file system with images and writable layers (imagefs), which is often the same as nodefs. */
  IMAGE_DISK,
  /** Inodes of imagefs. */
  IMAGE_FILES,
  PROCESSES
}
