package dev.keelson.agent.runtime.gc;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Links to the logs of containers, as kubelet names them: {@code /var/log/containers/POD_NAMESPACE_CONTAINER-ID.log}.
 * Programs that collect logs look there, and read from the name whose log it is.
 */
public record LogLinks(Path directory) {
  private static final String END = ".log";

  /** Of a file's name. */
  private static final int CHARS_MAX = 255;

  /** Those of the logs in this directory are in one beside it. */
  public static LogLinks of(Path logs) {
    return new LogLinks(logs.resolveSibling("containers"));
  }

  public void add(ObjectNode pod, String container, String containerId, Path log) throws IOException {
    var name = Metadata.name(pod) + "_" + Metadata.namespace(pod) + "_" + container + "-" + containerId;
    var link = directory.resolve(name.substring(0, Math.min(name.length(), CHARS_MAX - END.length())) + END);
    Files.createDirectories(directory);
    Files.deleteIfExists(link); // of another one of a pod with so long a name
    Files.createSymbolicLink(link, log);
  }

  /** Removes those whose logs are gone. */
  void removeDead() throws IOException {
    if (Files.isDirectory(directory)) {
      try (var links = Files.newDirectoryStream(directory, "*" + END)) {
        for (var link : links) {
          if (Files.isSymbolicLink(link) && !Files.exists(link)) {
            Files.deleteIfExists(link);
          }
        }
      }
    }
  }
}
