package dev.keelson.agent.runtime.containerd;

import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.MachineProcesses;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes the agent's own containerd with its shims and containers. It does not use containerd's API, so it also works
 * when containerd is broken. Directories that all instances of containerd share lose only the entries of this one.
 *
 * @param state containerd's state directory
 * @param roots containerd's root in each data directory that may have been used
 */
public record ContainerdRemoval(Path state, List<Path> roots) {
  private static final String NAMESPACE = "k8s.io";
  private static final Path SHIM_SOCKETS = Path.of("/run/containerd/s");
  private static final Path RUNC = Path.of("/run/containerd/runc", NAMESPACE);
  private static final Path NETWORK_NAMESPACES = Path.of("/run/netns");
  private static final Pattern RESOURCE = Pattern.compile("cni-[0-9a-f-]{36}|(?<=/)[0-9a-f]{64}(?=\")");
  /** The directories that containerd creates outside its own directories, children first. */
  public static final List<Path> SHARED_DIRECTORIES = List.of(SHIM_SOCKETS, RUNC, Path.of("/run/containerd/runc"),
      Path.of("/run/containerd"), NETWORK_NAMESPACES, Path.of("/opt/containerd/bin"), Path.of("/opt/containerd/lib"),
      Path.of("/opt/containerd"));

  /** Kills containerd, so that it starts no more containers. */
  public void stopDaemon() throws IOException, InterruptedException {
    var configurations = roots.stream().map(root -> root.resolve("config.toml").toString()).toList();
    var daemons = MachineProcesses.find(words -> words.size() > 2 && words.getFirst().endsWith("containerd")
        && !Collections.disjoint(words, configurations));
    // Its children are network plugins that are still running.
    MachineProcesses.terminate(Stream.concat(daemons.stream(), daemons.stream().flatMap(ProcessHandle::children))
        .toList(), Duration.ZERO);
  }

  public List<ProcessHandle> containerProcesses() {
    return shims().stream().flatMap(ProcessHandle::descendants).toList();
  }

  private List<ProcessHandle> shims() {
    return MachineProcesses.find(words -> words.stream().anyMatch(word -> word.contains("containerd-shim"))
        && Collections.indexOfSubList(words, List.of("-address", socket())) >= 0);
  }

  private String socket() {
    return state.resolve("containerd.sock").toString();
  }

  /** Kills the shims, and deletes what they and runc have left. The containers must have exited. */
  public void removeShims(Linux linux) throws IOException, InterruptedException {
    var files = new OwnedFiles(linux);
    var shims = shims();
    var ids = new TreeSet<>(resources());
    shims.stream().map(MachineProcesses::command).filter(words -> words.contains("-id"))
        .forEach(words -> ids.add(words.get(words.indexOf("-id") + 1)));
    for (var id : ids) {
      Files.deleteIfExists(SHIM_SOCKETS.resolve(socketName(socket() + "/" + NAMESPACE + "/" + id)));
    }
    MachineProcesses.terminate(shims, Duration.ZERO);
    for (var container : OwnedFiles.entries(RUNC)) {
      if (ids.contains(container.getFileName().toString())) {
        files.unmountBelow(container);
        files.delete(container);
      }
    }
    for (var namespace : OwnedFiles.entries(NETWORK_NAMESPACES)) {
      if (ids.contains(namespace.getFileName().toString())) {
        while (files.isMountPoint(namespace)) {
          linux.unmount(namespace);
        }
        Files.deleteIfExists(namespace);
      }
    }
  }

  /**
   * Returns the ids of this containerd's containers, and the names of their network namespaces. Its database has both
   * as plain text, even for sandboxes that never started.
   */
  public Set<String> resources() throws IOException {
    var names = new TreeSet<String>();
    var texts = new ArrayList<Path>();
    for (var task : OwnedFiles.entries(state.resolve("io.containerd.runtime.v2.task").resolve(NAMESPACE))) {
      names.add(task.getFileName().toString().replaceFirst("^\\.", "")); // it is renamed while it is deleted
      texts.add(task.resolve("config.json"));
    }
    roots.forEach(root -> texts.add(root.resolve("io.containerd.metadata.v1.bolt/meta.db")));
    for (var file : texts) {
      if (Files.isRegularFile(file)) {
        RESOURCE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).results().map(MatchResult::group)
            .forEach(names::add);
      }
    }
    return names;
  }

  /** Returns the name of a shim's socket, as containerd derives it. */
  private static String socketName(String text) {
    return Sha256.hex(text);
  }
}
