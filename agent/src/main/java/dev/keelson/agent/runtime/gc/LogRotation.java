package dev.keelson.agent.runtime.gc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Rotates the logs of containers: a long log is renamed, the runtime opens a new one, and the oldest are deleted. An
 * open reader can still read a renamed log to its end.
 *
 * @param bytesMax the size at which a file is rotated
 * @param filesMax the number of files per container, including the current one
 */
public record LogRotation(long bytesMax, int filesMax) {
  private static final DateTimeFormatter SUFFIX =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

  public LogRotation {
    if (bytesMax <= 0 || filesMax < 2) {
      throw new IllegalArgumentException("log rotation needs a positive file size and at least 2 files, got "
          + bytesMax + " bytes and " + filesMax + " files");
    }
  }

  /** Rotates a running container's log if it has reached the maximum size. */
  void rotate(ContainerInfo container, RuntimeContents runtimeContents, Instant now) throws IOException {
    var log = container.log();
    if (!Files.exists(log)) { // the agent was stopped between the two steps below
      runtimeContents.reopenLog(container.id());
      return;
    }
    if (!Files.isRegularFile(log) || Files.size(log) < bytesMax) {
      return;
    }
    var old = older(log);
    // Leave room for the renamed file and the new one.
    while (old.size() > filesMax - 2) {
      Files.deleteIfExists(old.removeFirst());
    }
    var renamed = Path.of(log + "." + SUFFIX.format(now));
    Files.move(log, renamed);
    try {
      runtimeContents.reopenLog(container.id());
    } catch (IOException refused) {
      // Otherwise the runtime would keep writing to the renamed file, which is deleted later.
      Files.move(renamed, log);
      throw refused;
    }
  }

  /** Lists the rotated files, oldest first; their names sort by time. */
  private static List<Path> older(Path log) throws IOException {
    var found = new ArrayList<Path>();
    var directory = log.getParent();
    if (directory != null && Files.isDirectory(directory)) {
      try (var files = Files.newDirectoryStream(directory, log.getFileName() + ".*")) {
        files.forEach(found::add);
      }
    }
    Collections.sort(found);
    return found;
  }
}
