package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.OwnedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;

/**
 * The CNI directories of the agent's own containerd. containerd uses the first configuration by name, so a file that
 * Podman or an earlier cluster has left in the shared directory would replace the pod network. These directories have
 * only what is to be used, and a change of the pod network needs no restart of containerd.
 *
 * @param shared usually {@code /etc/cni/net.d}
 * @param foreignPlugins where other pod networks install their programs, usually {@code /opt/cni/bin}
 * @param own is valid until the next boot
 */
public record CniDirectories(Path shared, Path foreignPlugins, Path own) {
  public Path configurations() {
    return own.resolve("net.d");
  }

  public Path plugins() {
    return own.resolve("bin");
  }

  /** Before containerd starts: links the reference plugins, and copies the configuration of an earlier run. */
  public CniDirectories prepare(Path referencePlugins) throws IOException {
    Files.createDirectories(configurations());
    link(referencePlugins, true);
    if (PodNetwork.isConfigured(shared)) {
      useOwn();
    }
    return this;
  }

  /** Writes the agent's configuration, also into the shared directory, where other container runtimes read it. */
  void write(byte[] configuration) throws IOException {
    replace(shared.resolve(CniConfiguration.FILE), configuration);
    useOwn();
  }

  private void useOwn() throws IOException {
    mirror(List.of(shared.resolve(CniConfiguration.FILE)));
  }

  /** Removes the agent's configuration, and offers containerd what other pod networks have installed. */
  void useForeign() throws IOException {
    Files.deleteIfExists(shared.resolve(CniConfiguration.FILE));
    link(foreignPlugins, false);
    mirror(OwnedFiles.entries(shared).stream()
        .filter(file -> file.toString().matches(".*\\.(conf|conflist|json)") && Files.isRegularFile(file)).toList());
  }

  private void link(Path directory, boolean replaces) throws IOException {
    Files.createDirectories(plugins());
    for (var plugin : Files.isDirectory(directory) ? OwnedFiles.entries(directory.toRealPath()) : List.<Path>of()) {
      var link = plugins().resolve(plugin.getFileName());
      boolean exists = Files.exists(link, LinkOption.NOFOLLOW_LINKS);
      if (!exists || (replaces && !Files.readSymbolicLink(link).equals(plugin))) {
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, plugin);
      }
    }
  }

  /** Copies and not links, because containerd reloads only when its own directory changes. */
  private void mirror(List<Path> files) throws IOException {
    for (var file : files) {
      try {
        replace(configurations().resolve(file.getFileName()), Files.readAllBytes(file));
      } catch (NoSuchFileException deleted) {
        // Its owner is replacing it; the next round copies it.
      }
    }
    for (var copy : OwnedFiles.entries(configurations())) {
      if (!files.contains(shared.resolve(copy.getFileName()))) {
        Files.delete(copy);
      }
    }
  }

  private static void replace(Path file, byte[] content) throws IOException {
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      // The runtime reads whatever ends in .conflist, half written or not.
      var draft = file.resolveSibling(file.getFileName() + ".new");
      Files.createDirectories(draft.toAbsolutePath().getParent());
      Files.write(draft, content);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
