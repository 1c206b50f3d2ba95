package dev.keelson.orchestrator.operations.manifests;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files that processes of this machine have open for writing. A download that stalls leaves a file that no
 * longer changes, and whose first part may be a valid manifest. {@code /proc} is read once, at the first call. Only the
 * worker "manifests" uses it.
 */
final class OpenFiles {
  private @Nullable Map<Path, String> writers;

  /** Returns the PID of a process that is writing the file. */
  Optional<String> writer(Path file) throws IOException {
    if (writers == null) {
      writers = new HashMap<>();
      try (var processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
        for (var process : processes) {
          addFiles(process, writers);
        }
      } catch (IOException | DirectoryIteratorException unavailable) {
        // Ignored: a file must still be unchanged between two scans before it is read.
      }
    }
    return Optional.ofNullable(writers.get(file.toRealPath()));
  }

  private static void addFiles(Path process, Map<Path, String> found) {
    try (var descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
      for (var descriptor : descriptors) {
        writtenFile(descriptor).ifPresent(file -> found.put(file, process.getFileName().toString()));
      }
    } catch (IOException | DirectoryIteratorException exited) {
      // It has exited, or belongs to another user.
    }
  }

  /** The mode of the link is the mode in which the file was opened. */
  private static Optional<Path> writtenFile(Path descriptor) {
    try {
      var file = Files.readSymbolicLink(descriptor);
      return file.isAbsolute() && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
          .contains(PosixFilePermission.OWNER_WRITE) ? Optional.of(file) : Optional.empty();
    } catch (IOException closed) {
      return Optional.empty();
    }
  }
}
