package dev.keelson.agent.plugin;

import dev.keelson.agent.linux.OwnedFiles;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The directories below kubelet's root directory that the manifests of plugins mount from the node. */
public record PluginDirectories(Path kubelet) {
  public static final PluginDirectories DEFAULT = new PluginDirectories(Path.of("/var/lib/kubelet"));

  /** The deepest path is {@code volumeDevices/publish/VOLUME/POD}. */
  private static final int STAGING_DEPTH = 4;
  private static final int S_IFMT = 0xF000;
  private static final int S_IFSOCK = 0xC000;

  public Path registry() {
    return kubelet.resolve("plugins_registry");
  }

  /** Each plugin has a directory here, for its own socket and state. */
  private Path plugins() {
    return kubelet.resolve("plugins");
  }

  /** Returns the directory where CSI volumes are staged, and block volumes published. */
  public Path csi() {
    return plugins().resolve("kubernetes.io/csi");
  }

  public Path devicePlugins() {
    return kubelet.resolve("device-plugins");
  }

  public Path podResources() {
    return kubelet.resolve("pod-resources");
  }

  /** Returns the mount point of the agent's pod directories; see {@link PodsMount}. */
  public Path pods() {
    return kubelet.resolve("pods");
  }

  /**
   * Returns the path at which a driver finds an existing pod directory.
   *
   * @throws IOException if the directory is not visible there. A driver would create the path and mount there, and the
   *     pod would write to an empty local directory instead of its volume.
   */
  public Path forDrivers(Path podDirectory) throws IOException {
    var shown = pods().resolve(podDirectory.getFileName());
    if (!Files.exists(shown) || !Files.isSameFile(shown, podDirectory)) {
      throw new IOException("storage drivers need this node's pod directories at " + pods() + ", but they are not"
          + " mounted there; the agent's log says why");
    }
    return shown;
  }

  private List<Path> socketDirectories() {
    return List.of(registry(), plugins(), devicePlugins(), podResources());
  }

  void create() throws IOException {
    for (var directory : List.of(registry(), plugins())) {
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(directory);
      }
    }
  }

  /** Lists the directories and their entries, to record which existed before the node was installed. */
  public List<Path> paths() throws IOException {
    var paths = new ArrayList<>(List.of(kubelet, pods()));
    for (var directory : socketDirectories()) {
      paths.add(directory);
      paths.addAll(OwnedFiles.entries(directory));
    }
    return paths;
  }

  /**
   * Unmounts what drivers have staged and deletes the mount points, unless they may belong to another kubelet.
   *
   * @param podUids the pods of this node
   * @param existedBefore see {@link #remove}
   */
  public void removeVolumes(OwnedFiles files, Set<String> podUids, Predicate<Path> existedBefore) throws IOException {
    if (OwnedFiles.entries(pods()).stream().allMatch(pod -> podUids.contains(pod.getFileName().toString()))) {
      files.unmountBelow(csi());
      if (!existedBefore.test(plugins().resolve("kubernetes.io"))) {
        pruneStaging(csi(), STAGING_DEPTH, files);
      }
    }
  }

  /**
   * Removes sockets on which nobody listens, and empty directories. The files of plugins stay: they may record how a
   * device was set up, or be a mounted volume.
   *
   * @param existedBefore whether one of the {@link #paths} existed before the node, and therefore stays
   * @param notices receives a message for each directory that is kept
   */
  public void remove(OwnedFiles files, Predicate<Path> existedBefore, Consumer<String> notices) throws IOException {
    for (var directory : socketDirectories()) {
      var added = OwnedFiles.entries(directory).stream().filter(existedBefore.negate()).toList();
      for (var entry : added) {
        prune(entry, 1, files);
      }
      if (added.stream().anyMatch(entry -> Files.exists(entry, LinkOption.NOFOLLOW_LINKS))) {
        notices.accept("Kept " + directory + ": it has files of plugins.");
      }
    }
    for (var directory : Stream.concat(socketDirectories().stream(), Stream.of(pods(), kubelet)).toList()) {
      if (!existedBefore.test(directory)) {
        files.deleteIfEmpty(directory);
      }
    }
  }

  /** Deletes mount points and the agent's records. A driver may have put data there instead of mounting it. */
  private static void pruneStaging(Path path, int depth, OwnedFiles files) throws IOException {
    if (files.isMountPoint(path)) {
      return;
    }
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (var entry : depth > 0 && !path.endsWith("globalmount") ? OwnedFiles.entries(path) : List.<Path>of()) {
        pruneStaging(entry, depth - 1, files);
      }
      files.deleteIfEmpty(path);
    } else if (Files.isSymbolicLink(path) || path.toString().endsWith(".json")
        || (Files.exists(path) && Files.size(path) == 0)) {
      Files.deleteIfExists(path);
    }
  }

  private static void prune(Path path, int depth, OwnedFiles files) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (var entry : depth > 0 && !files.isMountPoint(path) ? OwnedFiles.entries(path) : List.<Path>of()) {
        prune(entry, depth - 1, files);
      }
      files.deleteIfEmpty(path);
    } else if (isDeadSocket(path)) {
      Files.delete(path);
    }
  }

  /** Checks the file type first, because a named pipe or a device file also refuses a connection. */
  private static boolean isDeadSocket(Path path) {
    try {
      if (((int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & S_IFMT) == S_IFSOCK) {
        SocketChannel.open(UnixDomainSocketAddress.of(path)).close();
      }
      return false;
    } catch (IOException failed) {
      return failed instanceof ConnectException;
    }
  }
}
