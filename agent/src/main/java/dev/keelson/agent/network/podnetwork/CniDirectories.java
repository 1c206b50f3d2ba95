package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/**
 * The CNI directories of the agent's own containerd. containerd uses the first configuration by name, so a file that
 * Podman or an earlier cluster has left in the shared directory would replace the pod network. These directories have
 * only what is to be used, and a change of the pod network needs no restart of containerd.
 *
 * @param shared usually {@code /etc/cni/net.d}
 * @param foreignPlugins where other networks and chained plugins install their programs, usually {@code /opt/cni/bin}
 * @param own the agent's directory, which lasts until the next boot
 */
public record CniDirectories(Path shared, Path foreignPlugins, Path own) {
  /** A second name of the agent's configuration, which sorts before those of other pod networks. */
  static final String PRIORITY_FILE = "00-0-keelson.conflist";

  public Path configurations() {
    return own.resolve("net.d");
  }

  public Path plugins() {
    return own.resolve("bin");
  }

  /** Returns the link to the reference plugins' directory, which does not exist with {@code --runtime-endpoint}. */
  private Path reference() {
    return own.resolve("reference");
  }

  /** Links the reference plugins, and copies the configuration of an earlier run. Must precede containerd's start. */
  public CniDirectories prepare(Path referencePlugins) throws IOException {
    Files.createDirectories(configurations());
    link(reference(), referencePlugins);
    if (PodNetwork.isConfigured(shared)) {
      useOwn(sharedConfiguration());
    } else {
      linkPlugins(reference(), foreignPlugins);
    }
    return this;
  }

  /** Writes the agent's configuration, also into the shared directory, where other container runtimes read it. */
  void write(byte[] generated) throws IOException {
    var configuration = ChainedPlugins.keep(generated, sharedConfiguration());
    replace(shared.resolve(CniConfiguration.FILE), configuration);
    if (foreignFiles().stream().anyMatch(name -> name.compareTo(CniConfiguration.FILE) < 0)) {
      replace(shared.resolve(PRIORITY_FILE), configuration);
    } else {
      Files.deleteIfExists(shared.resolve(PRIORITY_FILE));
    }
    useOwn(configuration);
  }

  /** Whether another program has edited the agent's configuration since containerd got its copy. */
  boolean isEdited() throws IOException {
    var current = sharedConfiguration();
    return current.length > 0 && !Arrays.equals(current, read(PodNetwork.configuration(configurations())));
  }

  /** Reads the agent's first file by name, which is the one that the installers of chained plugins edit. */
  private byte[] sharedConfiguration() throws IOException {
    var first = read(shared.resolve(PRIORITY_FILE));
    return first.length > 0 ? first : read(PodNetwork.configuration(shared));
  }

  /** Returns no bytes if the file is missing. */
  private static byte[] read(Path file) throws IOException {
    try {
      return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    } catch (NoSuchFileException renamed) {
      return new byte[0];
    }
  }

  /** Gives containerd only this configuration. Avoids the shared directory, where Cilium renames other files. */
  private void useOwn(byte[] configuration) throws IOException {
    linkPlugins(foreignPlugins, reference());
    replace(configurations().resolve(CniConfiguration.FILE), configuration);
    retain(configurations(), Set.of(CniConfiguration.FILE));
  }

  /** Removes the agent's configuration, and offers containerd what other pod networks have installed. */
  void useForeign() throws IOException {
    Files.deleteIfExists(shared.resolve(PRIORITY_FILE));
    Files.deleteIfExists(shared.resolve(CniConfiguration.FILE));
    var names = foreignFiles(); // first, so that the programs that were installed before these files are linked
    linkPlugins(reference(), foreignPlugins);
    for (var name : names) {
      try { // Copies and not links, because containerd reloads only when its own directory changes.
        replace(configurations().resolve(name), Files.readAllBytes(shared.resolve(name)));
      } catch (NoSuchFileException deleted) {
        // Its owner is replacing it; the next round copies it.
      }
    }
    retain(configurations(), names);
  }

  /** Returns the names of the configurations of other networks in the shared directory, sorted. */
  List<String> foreignFiles() throws IOException {
    return OwnedFiles.entries(shared).stream().filter(Files::isRegularFile).map(file -> file.getFileName().toString())
        .filter(name -> name.matches(".*\\.(conf|conflist|json)") && !name.equals(CniConfiguration.FILE)
            && !name.equals(PRIORITY_FILE)).sorted().toList();
  }

  /** Links the plugins of all directories. A later one wins, because a network may need its own version of portmap. */
  private void linkPlugins(Path... directories) throws IOException {
    Files.createDirectories(plugins());
    var targets = new HashMap<String, Path>();
    for (var directory : directories) {
      for (var file : Files.isDirectory(directory) ? OwnedFiles.entries(directory.toRealPath()) : List.<Path>of()) {
        if (Files.isExecutable(file) && Files.isRegularFile(file)) {
          targets.put(file.getFileName().toString(), file);
        }
      }
    }
    for (var target : targets.entrySet()) {
      link(plugins().resolve(target.getKey()), target.getValue());
    }
    retain(plugins(), targets.keySet());
  }

  /** Replaces a link atomically, because containerd may be starting a pod. */
  private void link(Path link, Path target) throws IOException {
    if (!Files.isSymbolicLink(link) || !Files.readSymbolicLink(link).equals(target)) {
      var temp = own.resolve("link.new");
      Files.deleteIfExists(temp);
      Files.move(Files.createSymbolicLink(temp, target), link, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void retain(Path directory, Collection<String> names) throws IOException {
    for (var entry : OwnedFiles.entries(directory)) {
      if (!names.contains(entry.getFileName().toString())) {
        Files.delete(entry);
      }
    }
  }

  private void replace(Path file, byte[] content) throws IOException {
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      Files.createDirectories(file.toAbsolutePath().getParent());
      var writer = AtomicFile.at(file);
      if (file.startsWith(own)) { // The configuration of another network may have credentials.
        writer = writer.withMode("rw-------");
      }
      writer.write(content);
    }
  }
}
