package dev.keelson.agent.volume.backup;

import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.Mount;
import dev.keelson.orchestrator.value.RecordJson;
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
  /** The content of the file. */
  record Known(Map<String, String> mountPoints) {}

  /** Throws if the last backup to that directory went to a file system that is not mounted now. */
  void require(String base) throws IOException {
    var point = read().get(base);
    if (point != null && !point.equals("/") && mountPoints().noneMatch(Path.of(point)::equals)) {
      throw new IOException("the disk of " + base + " is not mounted at " + point + "; mount it, or delete " + file
          + " on the node to back up without it");
    }
  }

  void remember(String base) throws IOException {
    var point = mountPoints().filter(Path.of(base).toRealPath()::startsWith)
        .max(Comparator.comparingInt(Path::getNameCount)).map(Path::toString).orElse("/");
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
    return Mount.table(Path.of("/proc/self/mountinfo")).stream().map(Mount::target);
  }
}
