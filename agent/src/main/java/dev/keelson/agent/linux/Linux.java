package dev.keelson.agent.linux;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** System calls that Java has no API for. Thread-safe. Each throws {@link LinuxFailure} on a kernel error. */
public interface Linux {
  /** Mounts a tmpfs; {@code options} are the kernel's, such as {@code size=1048576}. */
  void mountTmpfs(Path directory, String options) throws IOException;

  /** Mounts a hugetlbfs; {@code options} are the kernel's, such as {@code pagesize=2097152}. */
  void mountHugePages(Path directory, String options) throws IOException;

  /** Mounts {@code source} at {@code target}; both must be directories, or both must not. */
  void bind(Path source, Path target) throws IOException;

  /** Like {@link #bind}, but includes all mounts below {@code source}. */
  void bindTree(Path source, Path target) throws IOException;

  /** Sets whether mounts and unmounts below a mount point propagate to its copies. */
  void setShared(Path target, boolean shared) throws IOException;

  /** Unmounts the topmost mount at the target, lazily if it is still in use. */
  void unmount(Path target) throws IOException;

  /** Unmounts without waiting for the file system to shut down, which hangs while its server or disk is away. */
  default void detach(Path target) throws IOException {
    unmount(target);
  }

  /** Unmounts the target and all mounts below it. Their originals stay mounted, even if mounts are shared with them. */
  default void unmountTree(Path target) throws IOException {
    unmount(target);
  }

  /** Returns all mounts that this process sees, in the order in which they were mounted. */
  List<Mount> mounts() throws IOException;

  /** Whether another local file system is mounted at a directory. Unlike {@link #mounts}, it takes constant time. */
  boolean isMountPoint(Path directory) throws IOException;

  /** Returns the capacity and free space of the file system that contains the path. */
  FileSystemSize space(Path path) throws IOException;

  /**
   * Opens a path below a directory, safely even if names are changed at the same time. Links are followed as long as
   * they stay below the directory.
   *
   * @throws java.nio.file.NoSuchFileException if nothing is there
   * @throws LinuxFailure with {@link LinuxFailure#EXDEV} if a link leads out of the directory
   */
  OpenHandle openBelow(Path directory, Path part) throws IOException;
}
