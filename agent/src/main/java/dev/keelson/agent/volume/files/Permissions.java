package dev.keelson.agent.volume.files;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Sets the exact mode of files, independently of the agent's umask. */
public final class Permissions {
  public static final int PUBLIC_DIRECTORY = 0755;

  /** Hides the content from other users of the machine, whatever the files' own modes are. */
  public static final int PRIVATE_DIRECTORY = 0750;

  /** The bits that chmod(2) sets; the higher ones are the file type. */
  private static final int MASK = 07777;

  private Permissions() {}

  /** Creates a directory, which must not exist, and its missing parents. */
  public static Path makeDirectory(Path directory, int mode) throws IOException {
    return set(Files.createDirectory(makeParents(directory)), mode);
  }

  /** Creates the missing directories above a path, and returns the path. */
  public static Path makeParents(Path path) throws IOException {
    var parent = path.toAbsolutePath().getParent();
    if (parent == null || Files.exists(parent)) {
      return path;
    }
    // From the top, so that the kernel refuses a path that is too long before it costs stack or memory.
    var directory = Path.of("/");
    for (var name : parent) {
      directory = directory.resolve(name);
      if (!Files.exists(directory)) {
        try {
          set(Files.createDirectory(directory), PUBLIC_DIRECTORY);
        } catch (FileAlreadyExistsException raced) {
          // Another pod needs the same directory.
        }
      }
    }
    return path;
  }

  /** Sets the mode of a file or directory, and refuses a symlink. */
  public static Path set(Path path, int mode) throws IOException {
    return Files.setAttribute(path, "unix:mode", mode, LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns a file's mode without its type. */
  public static int of(Path path) throws IOException {
    return (int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & MASK;
  }
}
