package dev.keelson.agent.linux;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** Deletes Keelson's files without descending into mounts or following links. */
public final class OwnedFiles {
  private final Linux linux;

  public OwnedFiles(Linux linux) {
    this.linux = linux;
  }

  /** Returns a directory's entries, sorted; none if it is not a directory. */
  public static List<Path> entries(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }

  /** Returns the path as it appears in the mount table: links are resolved, except in its last name. */
  public static Path resolveParent(Path path) throws IOException {
    var parent = path.toAbsolutePath().getParent();
    return parent != null && Files.exists(parent) ? parent.toRealPath().resolve(path.getFileName()) : path;
  }

  /** Deletes a file or a tree. Mount points stay with their content and the directories that lead to them. */
  public void delete(Path path) throws IOException {
    var top = resolveParent(path);
    delete(top, linux.mounts().stream().map(Mount::target).filter(target -> target.startsWith(top)).toList());
  }

  private static void delete(Path path, List<Path> mounts) throws IOException {
    if (mounts.stream().noneMatch(target -> target.startsWith(path))) {
      Removal.deleteTree(path);
    } else if (!mounts.contains(path) && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (var entry : entries(path)) {
        delete(entry, mounts);
      }
    }
  }

  /**
   * Deletes the accepted entries of a directory, which may be a mount point or a link, and then the directory if it
   * is neither and has become empty.
   */
  public void deleteEntries(Path directory, Predicate<Path> owned) throws IOException {
    for (var entry : entries(directory)) {
      if (owned.test(entry) && !entry.endsWith("lost+found")) {
        delete(entry);
      }
    }
    deleteIfEmpty(directory);
  }

  /** Does nothing unless it is an empty directory and no mount point. */
  public void deleteIfEmpty(Path directory) throws IOException {
    if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS) && !isMountPoint(directory)) {
      try {
        Files.deleteIfExists(directory);
      } catch (DirectoryNotEmptyException shared) {
        // The rest belongs to others.
      }
    }
  }

  public boolean isMountPoint(Path path) throws IOException {
    var resolved = resolveParent(path);
    return linux.mounts().stream().anyMatch(mount -> mount.target().equals(resolved));
  }

  /** Unmounts everything below a directory, but not the directory itself. */
  public void unmountBelow(Path directory) throws IOException {
    if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    var top = resolveParent(directory);
    // A mount that is covered by another one can be reached only in a later round.
    for (var below = outermost(top); !below.isEmpty(); below = outermost(top)) {
      for (var target : below) {
        linux.unmountTree(target);
      }
    }
  }

  private List<Path> outermost(Path top) throws IOException {
    var all = linux.mounts().stream().map(Mount::target)
        .filter(target -> target.startsWith(top) && !target.equals(top)).distinct().toList();
    return all.stream()
        .filter(target -> all.stream().noneMatch(other -> !other.equals(target) && target.startsWith(other))).toList();
  }
}
