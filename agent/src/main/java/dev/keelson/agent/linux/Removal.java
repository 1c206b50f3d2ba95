package dev.keelson.agent.linux;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Deletes trees of any depth and with any names. Links are deleted and not followed; a mount point is an error, and
 * what is mounted there is not touched.
 *
 * <p>A directory that lies too deep is moved to the top and deleted in the next pass, which bounds descriptors, stack
 * and memory. Each deletion has its own instance, on the caller's thread.
 */
public final class Removal {
  /** The limit of attempts. More than one is needed only if a process keeps creating files. */
  private static final int RETRIES_MAX = 3;

  private final OpenDirectory top;
  private long moved;

  private Removal(OpenDirectory top) {
    this.top = top;
  }

  /** Deletes a file, or a directory with its content. Does nothing if it does not exist. */
  public static void deleteTree(Path path) throws IOException {
    var name = RawPath.of(Objects.requireNonNull(path.getFileName()));
    try (var parent = OpenDirectory.open(Objects.requireNonNull(path.toAbsolutePath().getParent()))) {
      for (int i = 0; !parent.delete(name); i++) {
        if (i == RETRIES_MAX) {
          throw new IOException("cannot delete " + path + ": a process keeps creating files in it");
        }
        var directory = parent.enter(name);
        if (directory.isPresent()) {
          try (var top = directory.get()) {
            new Removal(top).deleteTopContent();
          }
        }
      }
    } catch (NoSuchFileException absent) {
      // Its parent does not exist either.
    } catch (LinuxFailure failed) {
      throw new LinuxFailure("in " + path + ": " + failed.getMessage(), failed.errno());
    }
  }

  private void deleteTopContent() throws IOException {
    long before;
    do {
      before = moved;
      top.entries().seek(0);
      deleteContent(top, 1);
    } while (moved > before);
  }

  private void deleteContent(OpenDirectory directory, int level) throws IOException {
    for (var name = directory.entries().next(); name != null; name = directory.entries().next()) {
      if (directory.delete(name)) {
        continue;
      }
      if (level == FileTree.OPEN_LEVELS_MAX) {
        directory.move(name, top, freeName());
        continue;
      }
      var child = directory.enter(name);
      if (child.isPresent()) {
        try (var entered = child.get()) {
          deleteContent(entered, level + 1);
        }
        directory.delete(name);
      }
    }
  }

  private RawPath freeName() throws IOException {
    while (true) {
      var name = RawPath.of("deleted-" + moved++);
      if (top.status(name).isEmpty()) {
        return name;
      }
    }
  }
}
