package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * The file system that a backup directory was on. If that is not mounted, backups would fill the disk below the mount
 * point, and be hidden by the next mount.
 */
record BackupDisk(String directory, String mountPoint) {
  /** The directory must exist. */
  static BackupDisk of(Path directory) throws IOException {
    var real = directory.toRealPath() + "/";
    return new BackupDisk(directory.toString(), mountPoints().stream().filter(point -> real.startsWith(point + "/"))
        .max(Comparator.comparingInt(String::length)).orElse("/"));
  }

  /** Whether {@code target} is the recorded directory and its file system is not mounted. */
  boolean isMissingFor(Path target) throws IOException {
    return directory.equals(target.toString()) && !mountPoint.equals("/") && !mountPoints().contains(mountPoint);
  }

  private static List<String> mountPoints() throws IOException {
    return Files.exists(Mount.OWN_TABLE)
        ? Mount.readTable(Mount.OWN_TABLE).stream().map(mount -> mount.target().toString()).toList() : List.of();
  }
}
