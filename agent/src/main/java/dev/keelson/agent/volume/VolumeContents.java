package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Content;
import dev.keelson.agent.volume.files.VersionedFiles;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the files of a volume by their normalized paths, and refuses what cannot be written safely. */
final class VolumeContents {
  /** The files are held in the agent's heap, and a small pod can repeat a value of 1 MiB thousands of times. */
  static final int BYTES_MAX = 32 << 20;

  /** The kernel's PATH_MAX. */
  private static final int PATH_CHARS_MAX = 4_096;

  private final SortedMap<String, Content> files = new TreeMap<>();
  private long bytes;

  /** A later file replaces an earlier one with the same path. */
  void put(String path, Content content) throws ConfigFailure {
    if (path.length() > PATH_CHARS_MAX) {
      throw new ConfigFailure("invalid path: must not be longer than " + PATH_CHARS_MAX + " characters");
    }
    var normal = Path.of(path).normalize();
    if (normal.toString().isEmpty() || normal.isAbsolute() || VersionedFiles.isReserved(normal)) {
      throw new ConfigFailure("invalid path \"" + path + "\": must name a file in the volume and not start with '..'");
    }
    var replaced = files.put(normal.toString(), content);
    bytes += content.length() - (replaced == null ? 0 : replaced.length());
    if (bytes > BYTES_MAX) {
      throw new ConfigFailure(
          "the volume's files exceed " + (BYTES_MAX >> 20) + " MiB in total; split them across several volumes");
    }
  }

  SortedMap<String, Content> byPath() {
    return files;
  }
}
