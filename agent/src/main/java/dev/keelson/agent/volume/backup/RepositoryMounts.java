package dev.keelson.agent.volume.backup;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.Mount;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Remembers the mount point of each directory of repositories. Without its mount, even the first backup of a volume
 * would go to the disk below, and be hidden by the next mount.
 */
record RepositoryMounts(Path file) {
  /** A file in the directory which says that it is meant to be on the node's own disk. */
  private static final String LOCAL = ".local";

  /** The content of the file. */
  record Known(Map<String, String> mountPoints) {}

  /**
   * Throws if the last backup to that directory went to a file system that is not mounted now.
   *
   * @param otherNodesMount the mount point on other nodes ({@link RepositoryOptions#mount}), which applies until this
   * node has repositories there
   */
  void require(String base, String otherNodesMount) throws IOException {
    var point = read().get(base);
    if (point != null && !point.equals("/") && mountPoints().noneMatch(Path.of(point)::equals)) {
      throw new IOException("the disk of " + base + " is not mounted at " + point + "; mount it, or delete " + file
          + " on the node to back up without it");
    }
    if (point == null && !otherNodesMount.isEmpty() && !mountPoint(base).startsWith(otherNodesMount)
        && !isUsedLocally(base)) {
      throw new IOException(base + " is a mount on other nodes, but nothing is mounted at " + otherNodesMount
          + " here; mount" + " it, or create the file " + base + "/" + LOCAL + " to back up to this node's own disk");
    }
  }

  private static boolean isUsedLocally(String base) throws IOException {
    return Files.exists(Path.of(base, LOCAL))
        || OwnedFiles.entries(Path.of(base)).stream().anyMatch(entry -> Files.exists(entry.resolve("config")));
  }

  static Path mountPoint(String base) throws IOException {
    return mountPoints().filter(Path.of(base).toRealPath()::startsWith)
        .max(Comparator.comparingInt(Path::getNameCount)).orElse(Path.of("/"));
  }

  void remember(String base) throws IOException {
    var point = mountPoint(base).toString();
    var known = new TreeMap<>(read());
    if (!point.equals(known.put(base, point))) {
      AtomicFile.writePublic(file, RecordJson.write(new Known(known)).toString());
    }
  }

  /** A damaged file counts as none, so the next backup replaces it. */
  private Map<String, String> read() {
    try {
      return RecordJson.parse(Files.readString(file), Known.class).mountPoints();
    } catch (IOException | IllegalArgumentException _) {
      return Map.of();
    }
  }

  private static Stream<Path> mountPoints() throws IOException {
    return Mount.readTable(Mount.OWN_TABLE).stream().map(Mount::target);
  }
}
