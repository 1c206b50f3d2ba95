package dev.keelson.orchestrator.audit.sink;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.nio.file.attribute.PosixFilePermissions.asFileAttribute;
import static java.nio.file.attribute.PosixFilePermissions.fromString;

import dev.keelson.orchestrator.audit.sink.LogBackend.Output;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/**
 * A log file with mode 0600 that is rotated when it is full. It is opened for each batch, so another program may move,
 * truncate or delete it. Only the sink's worker writes it.
 */
final class RotatingFile implements Output {
  private final Path path;
  private final long maxBytes;
  private final RotatedFiles rotated;

  private RotatingFile(Path path, LogSettings settings, InstantSource clock) {
    this.path = path;
    this.maxBytes = settings.maxBytes();
    this.rotated = new RotatedFiles(path, settings, clock);
  }

  static RotatingFile open(LogSettings settings, InstantSource clock) throws IOException {
    var path = settings.path().toAbsolutePath();
    try (var file = open(path)) {
      Files.setPosixFilePermissions(path, RotatedFiles.PRIVATE);
      var last = ByteBuffer.allocate(1);
      if (file.size() > 0 && file.read(last, file.size() - 1) == 1 && last.get(0) != '\n') {
        append(file, List.of(new byte[0])); // a crash has left half a line, which must not spoil the next one
      }
    }
    var log = new RotatingFile(path.toRealPath(), settings, clock);
    log.rotated.scheduleCleanup();
    return log;
  }

  private static FileChannel open(Path path) throws IOException {
    var directory = path.getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      Files.createDirectories(directory, asFileAttribute(fromString("rwx------")));
    }
    return FileChannel.open(path, Set.of(CREATE, READ, WRITE), asFileAttribute(RotatedFiles.PRIVATE));
  }

  @Override
  public void write(List<byte[]> lines) throws IOException {
    int from = 0;
    while (from < lines.size()) {
      try (var file = open(path)) {
        int to = from;
        long size = file.size();
        while (to < lines.size() && (size == 0 || size + lines.get(to).length < maxBytes)) {
          size += lines.get(to++).length + 1;
        }
        append(file, lines.subList(from, to));
        from = to;
      }
      if (from < lines.size()) {
        Files.move(path, rotated.nextName());
        rotated.scheduleCleanup();
      }
    }
  }

  /** Appends lines, and truncates the file back on failure, so that a full disk leaves no partial line. */
  private static void append(FileChannel file, List<byte[]> lines) throws IOException {
    long size = file.size();
    try {
      Channels.newOutputStream(file.position(size)).write(Output.join(lines));
    } catch (IOException failed) {
      file.truncate(size);
      throw failed;
    }
  }

  @Override
  public void close() throws IOException {
    try (rotated; var file = open(path)) {
      file.force(false);
    }
  }
}
