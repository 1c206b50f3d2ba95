package dev.keelson.agent.volume.files;

import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.OpenDirectory;
import dev.keelson.agent.linux.Removal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A directory whose files change atomically: readers see either all files of one version or all of the next.
 *
 * <p>Each version has its own directory, named after its time. The link {@code ..data} points to the current one, and
 * every visible file is a link through {@code ..data}, so replacing that link changes all files at once. Kubelet's
 * volumes work in the same way, and programs watch {@code ..data}.
 */
public final class VersionedFiles {
  static final String CURRENT = "..data";
  static final String NEXT = "..data_tmp";

  private static final String RESERVED_PREFIX = "..";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy_MM_dd_HH_mm_ss.SSSSSSSSS").withZone(ZoneOffset.UTC);

  private final Path directory;
  private final Ownership ownership;

  /** The directory must exist. */
  public VersionedFiles(Path directory, Ownership ownership) {
    this.directory = directory;
    this.ownership = ownership;
  }

  /** Whether a relative path begins with a name that is reserved for versions and their links. */
  public static boolean isReserved(Path path) {
    return path.toString().startsWith(RESERVED_PREFIX);
  }

  /** Returns the relative path at which a {@code subPath} finds its file or directory; empty if there is none. */
  public static Optional<Path> locate(Path directory, Path subPath) {
    var path = isReserved(subPath.normalize()) ? subPath : Path.of(CURRENT).resolve(subPath);
    return Optional.of(path).filter(found -> Files.exists(directory.resolve(found)));
  }

  /** Creates a mount point for another volume, which no update removes. The path is relative and normalized. */
  public static void makeMountPoint(Path directory, Path path, boolean isDirectory) throws IOException {
    if (!isReserved(path)) {
      new VisibleFiles(directory).makeMountPoint(path, isDirectory);
    }
  }

  /** Replaces the files with these, keyed by normalized relative path. Returns whether anything has changed. */
  public boolean write(SortedMap<String, Content> files, Instant now) throws IOException {
    boolean changed = !Files.exists(directory.resolve(CURRENT)) || !hasContents(files);
    if (changed) {
      replace(files, createVersion(now));
    }
    new VisibleFiles(directory).update(files.keySet()); // even if unchanged: an earlier agent may have exited here
    if (changed) {
      ownership.applyFsGroup(directory, true);
    }
    return changed;
  }

  private void replace(SortedMap<String, Content> files, Path version) throws IOException {
    try {
      for (var file : files.entrySet()) {
        write(version.resolve(file.getKey()), file.getValue());
      }
      ownership.applyFsGroup(version, true);
      Files.deleteIfExists(directory.resolve(NEXT));
      Files.createSymbolicLink(directory.resolve(NEXT), version.getFileName());
      Files.move(directory.resolve(NEXT), directory.resolve(CURRENT), StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException | RuntimeException failed) {
      Removal.deleteTree(version); // or each retry would leave one behind
      throw failed;
    }
  }

  private boolean hasContents(SortedMap<String, Content> files) throws IOException {
    var current = directory.resolve(CURRENT);
    for (var file : files.entrySet()) {
      var path = current.resolve(file.getKey());
      if (!Files.isRegularFile(path) || !Arrays.equals(Files.readAllBytes(path), file.getValue().bytes())) {
        return false;
      }
    }
    var written = new AtomicInteger();
    try (var top = OpenDirectory.open(current)) {
      FileTree.walk(top, (_, _, file) -> written.addAndGet(file.isDirectory() ? 0 : 1));
    }
    return written.get() == files.size();
  }

  private Path createVersion(Instant now) throws IOException {
    var time = now;
    var version = directory.resolve(RESERVED_PREFIX + TIME.format(time));
    while (Files.exists(version, LinkOption.NOFOLLOW_LINKS)) {
      time = time.plusNanos(1);
      version = directory.resolve(RESERVED_PREFIX + TIME.format(time));
    }
    return Permissions.makeDirectory(version, Permissions.PUBLIC_DIRECTORY);
  }

  private static void write(Path file, Content content) throws IOException {
    Files.write(Permissions.makeParents(file), content.bytes());
    if (content.owner().isPresent()) {
      Files.setAttribute(file, "unix:uid", content.owner().getAsInt());
    }
    Permissions.set(file, content.mode());
  }

  /**
   * Deletes the versions before the current one, except those of which a directory is mounted as a {@code subPath}: the
   * container would find it empty.
   *
   * @param mounted the paths of such directories
   */
  public void removeOldVersions(List<Path> mounted) throws IOException {
    var kept = new HashSet<>(List.of(Path.of(CURRENT), Files.readSymbolicLink(directory.resolve(CURRENT))));
    mounted.forEach(path -> path.forEach(kept::add));
    for (var entry : VisibleFiles.list(directory)) {
      var name = directory.relativize(entry);
      if (isReserved(name) && !kept.contains(name)) {
        Removal.deleteTree(entry);
      }
    }
  }
}
