package dev.keelson.agent.volume.files;

import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.LinuxFailure;
import dev.keelson.agent.linux.Removal;
import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Mounts and unmounts volumes in the pods' directories. The kernel's mount table is the only record of them. */
public record Mounting(Linux linux) {
  private static final Logger LOG = LoggerFactory.getLogger(Mounting.class);
  private static final AtomicBoolean WARNED_OF_SWAP = new AtomicBoolean();

  /** Mounts a tmpfs that is never swapped out, unless one is there already; returns whether it had to. */
  public boolean ensureTmpfs(Path directory, String options) throws IOException {
    boolean missing = !linux.isMountPoint(directory);
    if (missing) {
      try {
        linux.mountTmpfs(directory, options + ",noswap");
      } catch (LinuxFailure refused) {
        if (refused.errno() != LinuxFailure.EINVAL) {
          throw refused;
        }
        linux.mountTmpfs(directory, options);
        warnOfSwap();
      }
    }
    return missing;
  }

  private static void warnOfSwap() throws IOException {
    var swaps = Path.of("/proc/swaps"); // a heading, and a line for each device
    if (Files.exists(swaps) && Files.readAllLines(swaps, StandardCharsets.ISO_8859_1).size() > 1
        && !WARNED_OF_SWAP.getAndSet(true)) {
      LOG.warn("Secrets and emptyDir volumes in memory can be written to swap, because this kernel has no tmpfs"
          + " option noswap; use Linux 6.4 or later, encrypt swap, or run \"swapoff -a\"");
    }
  }

  /** Mounts a hugetlbfs, unless one is there already; returns whether it had to. */
  public boolean ensureHugetlbfs(Path directory, String options) throws IOException {
    boolean missing = !linux.isMountPoint(directory);
    if (missing) {
      linux.mountHugePages(directory, options);
    }
    return missing;
  }

  public boolean isMounted(Path target) throws IOException {
    return linux.mounts().stream().map(Mount::target).anyMatch(target::equals);
  }

  /** Whether a path without links is on a file system whose server may not respond. */
  public boolean isRemote(Path path) throws IOException {
    return linux.mounts().stream().anyMatch(mount -> mount.isRemote() && path.startsWith(mount.target()));
  }

  /** Unmounts everything at and below a path, then deletes it; links are not followed. */
  public void delete(Path top) throws IOException {
    unmountAll(top);
    Removal.deleteTree(top);
  }

  /** Unmounts everything at and below a path, or throws: a mount may contain valuable data. */
  public void unmountAll(Path top) throws IOException {
    var mounted = mountsUnder(top);
    var cause = "";
    for (var mount : mounted.reversed()) {
      try {
        if (mount.isRemote()) {
          linux.detach(mount.target());
        } else {
          linux.unmount(mount.target());
        }
      } catch (IOException failed) {
        cause = ": " + failed.getMessage(); // harmless if it went away with another mount
      }
    }
    var left = mounted.isEmpty() ? mounted : mountsUnder(top);
    if (!left.isEmpty()) {
      throw new IOException(
          left.getFirst().target() + " is still mounted, so nothing in " + top + " is deleted" + cause);
    }
  }

  /**
   * Returns the directories that are mounted at or below a path, as paths in their own file systems. A remote mount is
   * assumed to be a directory, because its server may not respond.
   */
  public List<Path> mountedDirectories(Path top) throws IOException {
    return mountsUnder(top).stream().filter(mount -> mount.isRemote() || Files.isDirectory(mount.target()))
        .map(Mount::root).toList();
  }

  private List<Mount> mountsUnder(Path top) throws IOException {
    return linux.mounts().stream().filter(mount -> mount.target().startsWith(top)).toList();
  }
}
