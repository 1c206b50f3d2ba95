package dev.keelson.agent.volume.home;

import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.Mount;
import dev.keelson.base.file.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Limits homes by the project quotas of ext4 and XFS. A home's file {@code project} has its id, and a hard link named
 * {@code .projects/ID}. A pod cannot forge that link, it survives renames, and its count reveals a deleted home.
 */
record ProjectQuotas(Path volumes, Linux linux, Runner runner) {
  static final String FILE = "project";

  /** Above the ids that administrators and container runtimes use. */
  private static final int ID_MIN = 1 << 28;
  /** Disk images have the same ratio. Empty files must not use up the disk's inodes. */
  private static final int BYTES_PER_INODE = 8192;

  interface Runner {
    void run(String... command) throws IOException, InterruptedException;
  }

  boolean areAvailable() throws IOException {
    return mount().filter(mount -> List.of(mount.options().split(",", -1)).contains("prjquota")).isPresent()
        && SearchPath.find("setquota", System.getenv().getOrDefault("PATH", "")).isPresent();
  }

  private Optional<Mount> mount() throws IOException {
    return linux.mounts().reversed().stream().filter(mount -> volumes.startsWith(mount.target()))
        .max(Comparator.comparingInt(mount -> mount.target().getNameCount()));
  }

  void create(Path home, long bytes) throws IOException, InterruptedException {
    // Random, because several agents may share a file system. If the id is taken here, the link fails.
    var id = Integer.toString(new SecureRandom().nextInt(ID_MIN, Integer.MAX_VALUE));
    AtomicFile.writePublic(home.resolve(FILE), id);
    Files.createLink(Files.createDirectories(index()).resolve(id), home.resolve(FILE));
    runner.run("chattr", "-p", id, "+P", home.resolve(VolumeHomes.MOUNT).toString());
    set(id, bytes);
  }

  void limit(Path home, long bytes) throws IOException, InterruptedException {
    set(Files.readString(home.resolve(FILE)).strip(), bytes);
  }

  private void set(String id, long bytes) throws IOException, InterruptedException {
    runner.run("setquota", "-P", id, "0", Long.toString(bytes >> 10), "0", Long.toString(bytes / BYTES_PER_INODE),
        mount().map(Mount::target).orElse(volumes).toString());
  }

  /** Removes the limits of homes that no longer exist. */
  void releaseDeleted() throws InterruptedException, IOException {
    for (var link : OwnedFiles.entries(index())) {
      if (attribute(link, "unix:nlink").equals(Optional.<Object>of(1))) {
        try {
          set(link.getFileName().toString(), 0);
        } catch (ToolFailure _) {
          // Quotas were turned off. A limit without files is harmless.
        }
        Files.deleteIfExists(link);
      }
    }
  }

  /** Returns the bytes that volumes may still write. Data that was set aside does not grow. */
  long unused() throws IOException {
    var projects = new HashSet<Object>();
    for (var link : OwnedFiles.entries(index())) {
      attribute(link, "fileKey").ifPresent(projects::add);
    }
    long bytes = 0;
    for (var parent : projects.isEmpty() ? List.<String>of() : List.of("", ".incoming", ".held")) {
      for (var home : OwnedFiles.entries(volumes.resolve(parent))) {
        var limited = home.resolve(VolumeHomes.MOUNT);
        if (Files.isDirectory(limited, LinkOption.NOFOLLOW_LINKS)
            && attribute(home.resolve(FILE), "fileKey").filter(projects::contains).isPresent()) {
          bytes += linux.space(limited).bytesFree(); // within a project, statfs(2) reports its quota
        }
      }
    }
    return bytes;
  }

  private static Optional<Object> attribute(Path file, String name) throws IOException {
    try {
      return Optional.of(Files.getAttribute(file, name, LinkOption.NOFOLLOW_LINKS));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  private Path index() {
    return volumes.resolve(".projects");
  }
}
