package dev.keelson.agent.runtime.gc;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Symlinks to the logs of containers, as kubelet names them:
 * {@code /var/log/containers/POD_NAMESPACE_CONTAINER-ID.log}. Log collectors look there, and take pod and container
 * from the file name.
 */
public record LogLinks(Path directory) {
  private static final String SUFFIX = ".log";

  /** The maximum length of a file name. */
  private static final int CHARS_MAX = 255;

  /** The links are in the directory {@code containers}, next to the directory of the logs. */
  public static LogLinks of(Path logs) {
    return new LogLinks(logs.resolveSibling("containers"));
  }

  public void add(Pod pod, String container, String containerId, Path log) throws IOException {
    var name = pod.name() + "_" + pod.namespace() + "_" + container + "-" + containerId;
    var link = directory.resolve(name.substring(0, Math.min(name.length(), CHARS_MAX - SUFFIX.length())) + SUFFIX);
    Files.createDirectories(directory);
    Files.deleteIfExists(link); // a truncated name may equal another container's
    Files.createSymbolicLink(link, log);
  }

  void removeDangling() throws IOException {
    if (Files.isDirectory(directory)) {
      try (var links = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
        for (var link : links) {
          if (Files.isSymbolicLink(link) && !Files.exists(link)) {
            Files.deleteIfExists(link);
          }
        }
      }
    }
  }
}
