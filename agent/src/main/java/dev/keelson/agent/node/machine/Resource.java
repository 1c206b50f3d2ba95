package dev.keelson.agent.node.machine;

/** The resources that can run short. */
public enum Resource {
  MEMORY,
  /** Of the file system with the node's own data, volumes and logs. */
  DISK,
  /** How many files it can still have. */
  FILES,
  /** Of the file system with images and what containers write; often the same. */
  IMAGE_DISK,
  /** Free inodes of that file system. */
  IMAGE_FILES,
  PROCESSES
}
