package dev.keelson.agent.pod.staticpod;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the manifests of a directory, or a single file. The worker "static-pods" owns it. A changed file may be
 * incomplete, so it is read once two scans find it unchanged. An invalid file leaves its pod running as before.
 */
final class ManifestDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(ManifestDirectory.class);

  private final Path location;
  private final String nodeName;
  private Map<Path, ScannedFile> files = Map.of();
  /** Files whose failure has been logged. */
  private final Set<Path> reported = new HashSet<>();
  private boolean scannedOnce;

  /** The attributes that reveal a change of a file without reading it. */
  private record Stamp(long modified, long bytes, String file) {
    static Stamp of(Path path) throws IOException {
      var attributes = Files.readAttributes(path, BasicFileAttributes.class);
      return new Stamp(
          attributes.lastModifiedTime().toMillis(), attributes.size(), String.valueOf(attributes.fileKey()));
    }
  }

  /**
   * A file as of the last check.
   *
   * @param read whether this version was parsed; if not, {@code pod} is from an earlier version
   */
  private record ScannedFile(Stamp stamp, boolean read, Optional<Pod> pod) {}

  ManifestDirectory(Path location, String nodeName) {
    this.location = location;
    this.nodeName = nodeName;
  }

  /** Checks the files, and returns the pods that should run now. */
  SortedMap<ObjectKey, Pod> scan() {
    try {
      var current = new TreeMap<Path, ScannedFile>();
      for (var file : list()) {
        scan(file, current);
      }
      files = current;
      reported.retainAll(current.keySet());
      scannedOnce = true;
    } catch (IOException unreadable) {
      LOG.warn("Failed to list the manifests in {}; static pods stay unchanged: {}", location, unreadable.toString());
    }
    return pods();
  }

  private List<Path> list() throws IOException {
    try (var all = Files.list(location)) {
      return all.filter(file -> !file.getFileName().toString().startsWith(".")).filter(Files::isRegularFile).toList();
    } catch (NotDirectoryException single) {
      return List.of(location);
    } catch (NoSuchFileException absent) {
      return List.of();
    }
  }

  private void scan(Path file, Map<Path, ScannedFile> current) {
    var before = Optional.ofNullable(files.get(file));
    try {
      var stamp = Stamp.of(file);
      boolean same = before.map(each -> each.stamp().equals(stamp)).orElse(!scannedOnce);
      boolean read = same && before.map(ScannedFile::read).orElse(false);
      var pod = before.flatMap(ScannedFile::pod);
      current.put(file, new ScannedFile(stamp, read, pod));
      if (same && !read) {
        current.put(file, new ScannedFile(stamp, true, read(file).or(() -> pod)));
      }
    } catch (IOException gone) {
      // Deleted since it was listed, or not readable.
    }
  }

  private Optional<Pod> read(Path file) throws IOException {
    byte[] content;
    try {
      content = TextFile.bytes(file);
      reported.remove(file);
    } catch (IOException failed) {
      if (Files.exists(file) && reported.add(file)) {
        LOG.error("Failed to read the manifest of a static pod: {}", failed.getMessage());
      }
      throw failed; // read again at the next check: chmod does not change the stamp
    }
    try {
      return Optional.of(Manifest.parse(TextFile.decode(file.toString(), content), nodeName,
          warning -> LOG.warn("{}: {}", file, warning)));
    } catch (IOException invalid) {
      LOG.error("{} is not a valid pod manifest: {}", file.getFileName(), invalid.getMessage());
      return Optional.empty();
    }
  }

  private SortedMap<ObjectKey, Pod> pods() {
    var pods = new TreeMap<ObjectKey, Pod>();
    var fileByPod = new HashMap<ObjectKey, Path>();
    files.forEach((file, known) -> known.pod().ifPresent(pod -> {
      var key = ObjectKey.of(pod);
      if (pods.putIfAbsent(key, pod) == null) {
        fileByPod.put(key, file);
      } else {
        LOG.debug("Ignoring {}: {} defines a pod with the same name", file, fileByPod.get(key));
      }
    }));
    return pods;
  }
}
