package dev.keelson.agent.plugin;

import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.baseline.Baseline;
import dev.keelson.base.Causes;
import dev.keelson.base.TextFile;
import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exposes the agent's pod directories at kubelet's path, by a shared bind mount: a mount below either path appears
 * below both. The mount outlives the agent. A symlink would dangle in a driver's container.
 *
 * @param changes a file that a reboot deletes. It has a line for the bind mount and for each mount that was made
 *     shared, so that only the agent's own changes are undone.
 */
public record PodsMount(Linux linux, PluginDirectories directories, Path changes) {
  private static final Logger LOG = LoggerFactory.getLogger(PodsMount.class);
  private static final String BOUND = "bound";

  /** Creates the mount. A failure is just logged, because only pods with CSI volumes need the mount. */
  public void create(Path agentPods) {
    try {
      var source = Files.createDirectories(agentPods).toRealPath();
      if (isLegacyLink()) {
        Files.delete(directories.pods());
      }
      if (!isMountedFrom(source)) {
        unbind(); // a leftover mount of another data directory
        if (isTaken(directories.pods(), source) || hasVisibleMount()) {
          throw new IOException("it belongs to another program, such as kubelet or k3s; if that is no longer used,"
              + " move the directory away and restart the agent");
        }
        var target = Files.createDirectories(directories.pods());
        share(source); // first, because a bind mount of a private mount is not its peer
        recordChange(BOUND);
        linux.bindTree(source, target);
      }
      share(source);
      share(directories.kubelet().toRealPath());
    } catch (IOException failed) {
      LOG.warn("Failed to mount the pods' directories at {}, so CSI volumes do not work on this node: {}",
          directories.pods(), Causes.of(failed));
    }
  }

  /** Whether kubelet's path has files of another program, or is a symlink to somewhere else. */
  public static boolean isTaken(Path kubeletPods, Path agentPods) throws IOException {
    if (!Files.exists(kubeletPods) || (Files.exists(agentPods) && Files.isSameFile(kubeletPods, agentPods))) {
      return false;
    }
    return !Files.isDirectory(kubeletPods, LinkOption.NOFOLLOW_LINKS) || !OwnedFiles.entries(kubeletPods).isEmpty();
  }

  /** Undoes {@link #create}, except that the empty directory stays. */
  public void remove() throws IOException {
    if (isLegacyLink()) {
      Files.delete(directories.pods());
    }
    unbind();
    var files = new OwnedFiles(linux);
    for (var line : recordedChanges()) {
      if (line.equals("/") || (line.startsWith("/") && files.isMountPoint(Path.of(line)))) {
        linux.setShared(Path.of(line), false);
      }
    }
    Files.deleteIfExists(changes);
  }

  private boolean isMountedFrom(Path source) throws IOException {
    return Files.exists(directories.pods()) && Files.isSameFile(directories.pods(), source);
  }

  /** A node of a local cluster mounts over /var/lib, but its mount table still lists the host agent's mount. */
  private boolean hasVisibleMount() throws IOException {
    var pods = OwnedFiles.resolveParent(directories.pods());
    return linux.mounts().stream().map(Mount::target).filter(pods::startsWith).reduce((_, later) -> later)
        .filter(pods::equals).isPresent();
  }

  private void unbind() throws IOException {
    if (recordedChanges().contains(BOUND) && new OwnedFiles(linux).isMountPoint(directories.pods())) {
      linux.unmountTree(OwnedFiles.resolveParent(directories.pods()));
    }
  }

  /** Makes the directory's mount shared, as systemd does. A bind mount onto itself would hide the pods' mounts. */
  private void share(Path directory) throws IOException {
    var holder = linux.mounts().stream().filter(mount -> directory.startsWith(mount.target()))
        .reduce((earlier, later) -> later.target().startsWith(earlier.target()) ? later : earlier)
        .filter(mount -> !mount.shared()).map(Mount::target);
    if (holder.isPresent()) {
      recordChange(holder.get().toString());
      linux.setShared(holder.get(), true);
      LOG.info("Made the mount {} shared, so that storage drivers can mount volumes in {}", holder.get(), directory);
    }
  }

  /** Earlier releases linked to their data directory, which may have been deleted since. */
  private boolean isLegacyLink() throws IOException {
    if (!Files.isSymbolicLink(directories.pods())) {
      return false;
    }
    var target = Files.readSymbolicLink(directories.pods());
    return target.isAbsolute() && target.endsWith("pods")
        && (Files.exists(target.resolveSibling(Baseline.FILE)) || Files.notExists(target));
  }

  private List<String> recordedChanges() throws IOException {
    return TextFile.textIfExists(changes).lines().toList();
  }

  private void recordChange(String line) throws IOException {
    if (!recordedChanges().contains(line)) {
      Files.writeString(changes, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }
}
