package dev.keelson.orchestrator.audit.sink;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.Causes;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the rotated files of a log, named as kube-apiserver names them: {@code audit-2026-01-31T23-59-59.999.log}.
 * The worker "audit-rotation" compresses and deletes them, so that events need not wait.
 */
final class RotatedFiles implements AutoCloseable {
  static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rw-------");

  private static final Logger LOG = LoggerFactory.getLogger(RotatedFiles.class);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss.SSS").withZone(ZoneOffset.UTC);

  private final Path log;
  private final String prefix;
  private final String extension;
  private final LogSettings settings;
  private final InstantSource clock;
  private final Worker worker = Workers.SYSTEM.named("audit-rotation").onPlatformThread().start(Next::idle);

  RotatedFiles(Path log, LogSettings settings, InstantSource clock) {
    var name = log.getFileName().toString();
    int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
    this.log = log;
    this.prefix = name.substring(0, dot) + "-";
    this.extension = name.substring(dot);
    this.settings = settings;
    this.clock = clock;
  }

  /** Returns a name that sorts after all others, even if the clock was set back. */
  Path nextName() throws IOException {
    var now = TIME.format(clock.instant());
    var times = times();
    return file(times.isEmpty() || times.first().compareTo(now) < 0
        ? now : TIME.format(TIME.parse(times.first(), Instant::from).plusMillis(1)), "");
  }

  void scheduleCleanup() {
    worker.post(() -> {
      try {
        pruneAndCompress();
      } catch (IOException failed) {
        LOG.warn("Failed to compress or delete old audit logs: {}; will retry at the next rotation", Causes.of(failed));
      }
    });
  }

  /** Deletes first: on a full disk, that makes room for compressing. */
  private void pruneAndCompress() throws IOException {
    var oldest = settings.maxAge().isZero() ? "" : TIME.format(clock.instant().minus(settings.maxAge()));
    int count = 0;
    for (var time : times()) {
      count++;
      if (time.compareTo(oldest) < 0 || (settings.maxBackups() > 0 && count > settings.maxBackups())) {
        Files.deleteIfExists(file(time, ""));
        Files.deleteIfExists(file(time, ".gz"));
      }
    }
    for (var time : times()) {
      if (settings.compress() && Files.exists(file(time, ""))) {
        compress(time);
      }
    }
  }

  private void compress(String time) throws IOException {
    var partial = "." + log.getFileName() + ".gz.partial";
    AtomicFile.at(file(time, ".gz")).withTempName(partial).withMode("rw-------").write(out -> {
      try (var gzip = new GZIPOutputStream(out, 64 << 10)) {
        Files.copy(file(time, ""), gzip);
      }
    });
    Files.delete(file(time, ""));
  }

  /** Returns the timestamps in the files' names, newest first. */
  private NavigableSet<String> times() throws IOException {
    var name = Pattern.compile(Pattern.quote(prefix) + "(\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\d\\.\\d{3})"
        + Pattern.quote(extension) + "(\\.gz)?");
    var times = new TreeSet<String>(Comparator.reverseOrder());
    try (var files = Files.list(requireNonNull(log.getParent()))) {
      files.map(file -> name.matcher(file.getFileName().toString())).filter(Matcher::matches)
          .forEach(found -> times.add(found.group(1)));
    }
    return times;
  }

  private Path file(String time, String suffix) {
    return log.resolveSibling(prefix + time + extension + suffix);
  }

  /** Waits for the work that has begun. If the process exits first, the next start repeats it. */
  @Override
  public void close() {
    worker.post(worker::cancel);
    try {
      worker.awaitEnd();
    } catch (InterruptedException interrupted) {
      worker.cancel();
      Thread.currentThread().interrupt();
    }
  }
}
