package dev.keelson.agent.volume.files;

import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.Mount;
import dev.keelson.agent.linux.Removal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Mounts and unmounts volumes in the pods' directories. The kernel's mount table is the only record of them. */
public record Mounting(Linux linux) {
  /** Puts memory at a directory, unless it is there already; whether it had to. */
  public boolean memory(Path directory, String options) throws IOException {
    boolean missing = !at(directory);
    if (missing) {
      linux.mountMemory(directory, options);
    }
    return missing;
  }

  private boolean at(Path target) throws IOException {
    return linux.mounts().stream().map(Mount::target).anyMatch(target::equals);
  }

  /** Unmounts everything at and below a path, then deletes it; links are not followed. */
  public void delete(Path top) throws IOException {
    clear(top);
    Removal.tree(top);
  }

  /** Unmounts everything at and below a path, or throws: a mount may contain valuable data. */
  public void clear(Path top) throws IOException {
    var mounted = within(top);
    var cause = "";
    for (var target : mounted.reversed()) {
      try {
        linux.unmount(target);
      } catch (IOException failed) {
        cause = ": " + failed.getMessage(); // harmless if it went away with another mount
      }
    }
    var left = mounted.isEmpty() ? mounted : within(top);
    if (!left.isEmpty()) {
      throw new IOException(left.getFirst() + " is still mounted, so nothing in " + top + " is deleted" + cause);
    }
  }

  /** The directories that are mounted at or below a path, as paths in their own file systems. */
  public List<Path> directoriesShownIn(Path top) throws IOException {
    return linux.mounts().stream().filter(mount -> mount.target().startsWith(top) && Files.isDirectory(mount.target()))
        .map(Mount::root).toList();
  }

  private List<Path> within(Path top) throws IOException {
    return linux.mounts().stream().map(Mount::target).filter(target -> target.startsWith(top)).toList();
  }
}
