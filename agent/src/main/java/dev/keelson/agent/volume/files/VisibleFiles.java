package dev.keelson.agent.volume.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * The names that containers see in {@link VersionedFiles}: links through {@code ..data}, and the mount points of other
 * volumes. The kernel detaches a mount in all containers when its mount point is deleted, so mount points are real
 * files and directories outside of any version, and stay as long as the volume.
 */
record VisibleFiles(Path directory) {
  private static final int FILE_MODE = 0644;

  /** Gives each file of the current version a visible name, and removes the names of files that are gone. */
  void update(Collection<String> files) throws IOException {
    for (var file : files) {
      link(Path.of(file));
    }
    var directories = new ArrayDeque<>(List.of(directory));
    while (!directories.isEmpty()) {
      for (var entry : list(directories.pop())) {
        var path = directory.relativize(entry);
        if (VersionedFiles.isReserved(path)) {
          continue;
        }
        if (Files.isDirectory(entry, NOFOLLOW_LINKS)) {
          directories.push(entry);
        } else if (!Files.isSymbolicLink(entry)) {
          copyInto(entry, current(path));
        } else if (!Files.exists(entry)) {
          Files.delete(entry);
        }
      }
    }
  }

  static List<Path> list(Path directory) throws IOException {
    try (var entries = Files.list(directory)) {
      return entries.toList();
    }
  }

  private Path current(Path path) {
    return directory.resolve(VersionedFiles.CURRENT).resolve(path);
  }

  /** Links the first part of the path that is not a real directory. */
  private void link(Path file) throws IOException {
    for (int depth = 1; depth <= file.getNameCount(); depth++) {
      var part = file.subpath(0, depth);
      var entry = directory.resolve(part);
      if (!Files.isDirectory(entry, NOFOLLOW_LINKS)) {
        if (!Files.exists(entry, NOFOLLOW_LINKS)) {
          Files.createSymbolicLink(entry, Path.of("../".repeat(depth - 1), VersionedFiles.CURRENT).resolve(part));
        }
        return;
      }
    }
  }

  /** Copies a file's content into a mount point of the same name, for containers that lack that mount. */
  private static void copyInto(Path mountPoint, Path file) throws IOException {
    var content = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
    if (!Arrays.equals(content, Files.readAllBytes(mountPoint))) {
      Files.write(mountPoint, content);
    }
  }

  /** Creates a mount point and its parents. They replace links, whose files stay visible. */
  void makeMountPoint(Path path, boolean isDirectory) throws IOException {
    for (int depth = 1; depth <= path.getNameCount(); depth++) {
      var part = path.subpath(0, depth);
      var entry = directory.resolve(part);
      if (Files.exists(entry, NOFOLLOW_LINKS) && !Files.isSymbolicLink(entry)) {
        continue;
      }
      if (isDirectory || depth < path.getNameCount()) {
        makeDirectory(part);
      } else {
        makeFile(part);
      }
    }
  }

  private void makeDirectory(Path path) throws IOException {
    Files.deleteIfExists(directory.resolve(path));
    Permissions.makeDirectory(directory.resolve(path), Permissions.PUBLIC_DIRECTORY);
    if (Files.isDirectory(current(path))) {
      for (var file : list(current(path))) {
        link(path.resolve(file.getFileName()));
      }
    }
  }

  private void makeFile(Path path) throws IOException {
    var temporary = directory.resolve(VersionedFiles.NEXT);
    Files.deleteIfExists(temporary);
    if (Files.isRegularFile(current(path))) {
      Files.copy(current(path), temporary, StandardCopyOption.COPY_ATTRIBUTES);
    } else {
      Permissions.set(Files.createFile(temporary), FILE_MODE);
    }
    Files.move(temporary, directory.resolve(path), StandardCopyOption.ATOMIC_MOVE);
  }
}
