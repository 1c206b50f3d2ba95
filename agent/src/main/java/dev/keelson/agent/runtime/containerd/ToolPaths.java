package dev.keelson.agent.runtime.containerd;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.baseline.Baseline;
import dev.keelson.gotext.Causes;
import dev.keelson.gotext.TextFile;
import dev.keelson.orchestrator.pki.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets crictl and node-level charts find the runtime and the pods at their default paths. A path that another program
 * or the operator has created is left alone.
 *
 * @param root of the file system
 */
public record ToolPaths(Path root) {
  public static final ToolPaths HERE = new ToolPaths(Path.of("/"));

  private static final Logger LOG = LoggerFactory.getLogger(ToolPaths.class);
  private static final String MARK =
      "# Written by keelson agent at each start. Remove this line to keep your changes.\n";

  private Path crictl() {
    return root.resolve("etc/crictl.yaml");
  }

  private Path kubelet() {
    return root.resolve("var/lib/kubelet");
  }

  private Path link() {
    return kubelet().resolve("pods");
  }

  /** Only logs a failure: pods need neither path, and the file system may be read-only or full. */
  public void create(Path socket, Path data) {
    try {
      var pods = data.resolve("pods");
      if (isOurLink() && !Files.readSymbolicLink(link()).equals(pods)) {
        Files.delete(link());
      }
      if (!Files.exists(link(), LinkOption.NOFOLLOW_LINKS) && !isSame(data, kubelet())) {
        Files.createDirectories(kubelet());
        Files.createSymbolicLink(link(), pods);
      }
      if (!Files.exists(crictl(), LinkOption.NOFOLLOW_LINKS) || isOurCrictl()) {
        WholeFile.writeSecret(crictl(), MARK + "runtime-endpoint: unix://" + socket.toAbsolutePath() + "\n");
      }
    } catch (IOException failed) {
      LOG.warn("Failed to create the paths for crictl and node-level charts: {}", Causes.of(failed));
    }
  }

  public void remove(OwnedFiles files) throws IOException {
    if (isOurLink()) {
      Files.delete(link());
      if (!Files.isSymbolicLink(kubelet())) {
        files.deleteIfEmpty(kubelet());
      }
    }
    if (isOurCrictl()) {
      Files.delete(crictl());
    }
  }

  private static boolean isSame(Path data, Path kubelet) throws IOException {
    return Files.exists(kubelet) && Files.isSameFile(data, kubelet);
  }

  /** Whether it leads into the data directory of an agent, or into one that was deleted. */
  private boolean isOurLink() throws IOException {
    if (!Files.isSymbolicLink(link())) {
      return false;
    }
    var target = Files.readSymbolicLink(link());
    return target.isAbsolute() && target.endsWith("pods")
        && (Files.exists(target.resolveSibling(Baseline.FILE)) || Files.notExists(target));
  }

  private boolean isOurCrictl() throws IOException {
    return Files.isRegularFile(crictl(), LinkOption.NOFOLLOW_LINKS) && TextFile.textIfExists(crictl()).startsWith(MARK);
  }
}
