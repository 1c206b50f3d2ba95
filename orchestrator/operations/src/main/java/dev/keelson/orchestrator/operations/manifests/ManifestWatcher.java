package dev.keelson.orchestrator.operations.manifests;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Causes;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans the manifests directory, and starts a {@link PassSchedule} when the first file appears. It polls, because
 * inotify reports neither the targets of links nor changes on a network file system.
 *
 * <p>The worker "manifests" writes all fields. {@link #addTo} and {@link #close} are for any thread.
 */
public final class ManifestWatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ManifestWatcher.class);
  /** A directory with more files is scanned less often, so that the cost stays the same. */
  private static final int FILES_PER_PERIOD = 100;

  private final ManifestServer server;
  /** A platform thread, because a file system that hangs would block the carrier of a virtual one. */
  private final Worker worker = Workers.SYSTEM.named("manifests").onPlatformThread().firstAfter(Limits.SCAN_PERIOD)
      .build(() -> Next.after(Limits.SCAN_PERIOD.multipliedBy(1 + scan() / FILES_PER_PERIOD)));
  private volatile @Nullable PassSchedule schedule;
  private String token = "";
  /** Whether the token is on disk. */
  private boolean hasToken;
  private String lastFailure = "";

  ManifestWatcher(ManifestServer server) {
    this.server = server;
    this.hasToken = Files.exists(server.tokenFile());
    // Do not recreate a missing directory if files were applied from it: an empty one would prune their objects.
    if (!hasToken && !Files.exists(server.directory(), LinkOption.NOFOLLOW_LINKS)) {
      try {
        Files.createDirectory(server.directory(),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      } catch (IOException failed) {
        LOG.warn("Failed to create the manifests directory: {}", Causes.of(failed));
      }
    }
  }

  public static ManifestWatcher start(ManifestServer server) {
    var watcher = new ManifestWatcher(server);
    watcher.worker.start();
    return watcher;
  }

  /** Scans the directory once, and returns the number of files. */
  int scan() {
    var scan = DirectoryScan.of(server.directory());
    try {
      processScan(scan);
    } catch (IOException | RuntimeException failed) {
      if (!lastFailure.equals(Causes.of(failed)) && !Thread.currentThread().isInterrupted()) {
        lastFailure = Causes.of(failed);
        LOG.warn("Failed to apply the manifests in {}; will retry: {}", server.directory(), lastFailure);
      }
    }
    return scan.files().size();
  }

  private void processScan(DirectoryScan scan) throws IOException {
    var running = schedule;
    if (running == null) {
      boolean isMissing = !scan.unusable().isEmpty() && Files.notExists(server.directory(), LinkOption.NOFOLLOW_LINKS);
      if (hasToken || !scan.files().isEmpty() || (!scan.unusable().isEmpty() && !isMissing)) {
        token = hasToken ? Files.readString(server.tokenFile()).strip() : Long.toHexString(server.random().nextLong());
        schedule = new PassSchedule(server, token, scan);
      }
      return;
    }
    if (!hasToken && !scan.files().isEmpty()) {
      AtomicFile.writeSecret(server.tokenFile(), token + "\n");
      hasToken = true;
    }
    if (running.onScan(scan) && hasToken) {
      // Without the token, the next start does not load the inventories.
      Files.deleteIfExists(server.tokenFile());
      hasToken = false;
    }
  }

  /** Adds the state of each file to the server's report. Thread-safe. */
  public void addTo(ObjectNode report) {
    var running = schedule;
    if (running != null) {
      running.addTo(report);
    }
  }

  @Override
  public void close() {
    worker.cancel();
    var running = schedule;
    if (running != null) {
      running.close();
    }
  }
}
