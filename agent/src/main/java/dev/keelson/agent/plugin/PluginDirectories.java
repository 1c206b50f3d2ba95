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
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The directories that the manifests of plugins mount from the node.
 *
 * @param kubelet kubelet's root directory, which these manifests name
 */
public record PluginDirectories(Path kubelet) {
  public static final PluginDirectories HERE = new PluginDirectories(Path.of("/var/lib/kubelet"));

  private static final int S_IFMT = 0xF000;
  private static final int S_IFSOCK = 0xC000;

  public Path registry() {
    return kubelet.resolve("plugins_registry");
  }

  /** Each plugin has a directory here, for its own socket and state. */
  private Path plugins() {
    return kubelet.resolve("plugins");
  }

  void create() throws IOException {
    for (var directory : List.of(registry(), plugins())) {
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(directory);
      }
    }
  }

  /** The directories and the entries of plugins, for a record of those that a machine had before its node. */
  public List<Path> paths() throws IOException {
    var paths = new ArrayList<>(List.of(kubelet, registry(), plugins()));
    paths.addAll(OwnedFiles.entries(registry()));
    paths.addAll(OwnedFiles.entries(plugins()));
    return paths;
  }

  /**
   * Removes sockets on which nobody listens, and empty directories. The files of plugins stay: they may record how a
   * device was set up, or be a mounted volume.
   *
   * @param wasThere whether one of the {@link #paths} existed before the node, and therefore stays
   * @param notices gets a sentence if something else is left
   */
  public void remove(OwnedFiles files, Predicate<Path> wasThere, Consumer<String> notices) throws IOException {
    for (var directory : List.of(registry(), plugins())) {
      var added = OwnedFiles.entries(directory).stream().filter(wasThere.negate()).toList();
      for (var entry : added) {
        prune(entry, 1, files);
      }
      if (added.stream().anyMatch(entry -> Files.exists(entry, LinkOption.NOFOLLOW_LINKS))) {
        notices.accept("Kept " + directory + ": it has files of plugins.");
      }
    }
    for (var directory : List.of(registry(), plugins(), kubelet)) {
      if (!wasThere.test(directory)) {
        files.deleteIfEmpty(directory);
      }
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

  /** The type decides first, because a named pipe or a device file also refuses a connection. */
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
