package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.types.core.v1.HostPathType;
import dev.keelson.orchestrator.types.core.v1.HostPathVolumeSource;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code hostPath}: a file or directory of the node, which remains when the pod is deleted. */
final class HostPath implements VolumeKind {
  private static final int FILE_MODE = 0644;

  // The file type bits of st_mode; see inode(7).
  private static final int TYPE_MASK = 0170000;
  private static final int SOCKET = 0140000;
  private static final int BLOCK_DEVICE = 0060000;
  private static final int CHARACTER_DEVICE = 0020000;

  @Override
  public void prepare(PodDirectory directory, Pod pod, Volume volume) throws ConfigFailure, IOException {
    check(volume.hostPath(), HostPathType.UNSET);
  }

  @Override
  public Path volumePath(PodDirectory directory, Volume volume) {
    return Path.of(volume.hostPath().path());
  }

  /** Checks that the path has this type. The types that end in OrCreate create a missing path. */
  static void check(Path path, HostPathType type) throws ConfigFailure, IOException {
    switch (type) {
      case UNSET, UNRECOGNIZED -> { }
      case DIRECTORY_OR_CREATE -> {
        if (!Files.exists(path)) {
          Permissions.makeDirectory(path, Permissions.PUBLIC_DIRECTORY);
        }
        require(Files.isDirectory(path), path, "a directory");
      }
      case FILE_OR_CREATE -> {
        if (!Files.exists(path)) {
          Permissions.set(Files.createFile(path), FILE_MODE);
        }
        require(Files.isRegularFile(path), path, "a file");
      }
      case DIRECTORY -> require(Files.isDirectory(path), path, "a directory");
      case FILE -> require(Files.isRegularFile(path), path, "a file");
      case SOCKET -> require(hasFileType(path, SOCKET), path, "a socket file");
      case CHAR_DEVICE -> require(hasFileType(path, CHARACTER_DEVICE), path, "a character device");
      case BLOCK_DEVICE -> require(hasFileType(path, BLOCK_DEVICE), path, "a block device");
    }
  }

  /** Returns the source's path. A source without a type is checked as {@code fallback}. */
  static Path check(HostPathVolumeSource source, HostPathType fallback) throws ConfigFailure, IOException {
    var path = Path.of(source.path());
    if (source.type() == HostPathType.UNRECOGNIZED) {
      throw new ConfigFailure(source.typeText() + " is an invalid volume type");
    }
    check(path, source.type().orElse(fallback));
    return path;
  }

  private static boolean hasFileType(Path path, int type) throws IOException {
    return Files.exists(path) && ((int) Files.getAttribute(path, "unix:mode") & TYPE_MASK) == type;
  }

  private static void require(boolean fulfilled, Path path, String what) throws ConfigFailure {
    if (!fulfilled) {
      throw new ConfigFailure("hostPath type check failed: " + path + " is not " + what);
    }
  }
}
