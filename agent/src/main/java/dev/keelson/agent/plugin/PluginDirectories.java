package dev.keelson.agent.plugin;

import dev.keelson.agent.linux.OwnedFiles;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.Consumer;

/**
 * The directories that the manifests of plugins mount from the node.
 *
 * @param kubelet kubelet's root directory, which these manifests name
 */
public record PluginDirectories(Path kubelet) {
  public static final PluginDirectories HERE = new PluginDirectories(Path.of("/var/lib/kubelet"));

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

  /**
   * Removes sockets on which nobody listens, and empty directories. The files of plugins stay: they may record how a
   * device was set up, or be a mounted volume.
   *
   * @param notices gets a sentence if something is left
   */
  public void remove(OwnedFiles files, Consumer<String> notices) throws IOException {
    for (var directory : List.of(registry(), plugins())) {
      prune(directory, 2, files);
      if (Files.isDirectory(directory) && !OwnedFiles.entries(directory).isEmpty()) {
        notices.accept("Kept " + directory + ": it has files of plugins.");
      }
    }
    prune(kubelet, 0, files);
  }

  private static void prune(Path path, int depth, OwnedFiles files) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (var entry : depth > 0 ? OwnedFiles.entries(path) : List.<Path>of()) {
        prune(entry, depth - 1, files);
      }
      files.deleteIfEmpty(path);
    } else if (isDeadSocket(path)) {
      Files.delete(path);
    }
  }

  private static boolean isDeadSocket(Path path) {
    try {
      if (Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS).isOther()) {
        SocketChannel.open(UnixDomainSocketAddress.of(path)).close();
      }
      return false;
    } catch (IOException failed) {
      return failed instanceof ConnectException;
    }
  }
}
