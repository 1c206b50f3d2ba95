package dev.keelson.setup.support;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes the archive, and redacts everything in it. The file gets its final name only when it is complete. The
 * command's thread writes; each part is read on a virtual thread.
 */
final class Bundle implements AutoCloseable {
  private static final String DIRECTORY = "keelson-support/";

  private final Path file;
  private final Path temporary;
  private final TarArchiveOutputStream archive;
  private final Redactor redactor;
  private final Instant time;
  private final List<String> missing = new ArrayList<>();

  Bundle(Path file, Redactor redactor, Instant time) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new UserError(file + " already exists: remove it, or name a new file");
    }
    this.file = file;
    this.redactor = redactor;
    this.time = time;
    try {
      // Mode 600.
      this.temporary = Files.createTempFile(file.toAbsolutePath().getParent(), ".keelson-support-", ".part");
    } catch (FileSystemException failed) {
      throw new UserError("cannot write " + file + ": " + Causes.describeFileError(failed), failed);
    }
    temporary.toFile().deleteOnExit(); // after Ctrl-C
    this.archive = new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(temporary)), "UTF-8");
    archive.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
  }

  /** Reads the parts at the same time. One that fails or takes too long is listed as missing. */
  void add(List<Part> parts, Duration timeout) throws IOException, InterruptedException {
    var tasks = parts.stream().map(part -> Threads.submit("bundle-part", part.content())).toList();
    var deadline = new CompletableFuture<Boolean>().completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
    var _ = deadline.thenRun(() -> tasks.forEach(task -> task.cancel(true)));
    try {
      for (int i = 0; i < parts.size(); i++) {
        add(parts.get(i).name(), tasks.get(i), timeout);
      }
    } finally {
      deadline.complete(true);
    }
  }

  private void add(String name, Future<String> task, Duration timeout) throws IOException, InterruptedException {
    try {
      write(name, task.get());
    } catch (CancellationException timedOut) {
      missing.add(name + ": no result within " + timeout.toSeconds() + " s");
    } catch (ExecutionException failed) {
      missing.add(name + ": " + Causes.of(failed.getCause() == null ? failed : failed.getCause()));
    }
  }

  private void write(String name, String text) throws IOException {
    var bytes = redactor.redact(text).getBytes(StandardCharsets.UTF_8);
    var entry = new TarArchiveEntry(DIRECTORY + name);
    entry.setSize(bytes.length);
    entry.setLastModifiedTime(FileTime.from(time.getEpochSecond(), TimeUnit.SECONDS));
    try {
      archive.putArchiveEntry(entry);
      archive.write(bytes);
      archive.closeArchiveEntry();
    } catch (IOException failed) {
      throw cannotWrite(failed);
    }
  }

  /** Returns the parts that are missing, each with its reason. */
  List<String> finish() throws IOException {
    write("missing.txt", missing.isEmpty() ? "" : String.join("\n", missing) + "\n");
    try {
      archive.close();
    } catch (IOException failed) {
      throw cannotWrite(failed);
    }
    AtomicFile.commitNew(temporary, file);
    return missing.stream().map(redactor::redact).toList();
  }

  private UserError cannotWrite(IOException failed) {
    return new UserError("cannot write " + file + ": "
        + Causes.describeFileError(new FileSystemException(file.toString(), null, failed.getMessage())), failed);
  }

  @Override
  public void close() throws IOException {
    try {
      archive.close();
    } catch (IOException _) {
      // It is incomplete, and the cause has been reported.
    }
    Files.deleteIfExists(temporary);
  }
}
