package dev.keelson.agent.runtime.archive;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports the image archives of a node at the start, and again whenever the kernel reports a change of them. The worker
 * "image archives" does so and owns the watch; the public methods are for any thread.
 */
public final class ImageArchives implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ImageArchives.class);

  /** A scan waits until no change was reported for this long, to avoid files that are still being copied. */
  private static final long QUIET_MILLIS = 300;

  private final Path directory;
  private final ArchiveImports imports;
  private final CountDownLatch firstScanDone = new CountDownLatch(1);
  private final Worker worker = Workers.SYSTEM.named("image archives").dieOnFailure()
      .cleanUp(this::closeWatch).build(this::run);
  private Optional<WatchService> watch = Optional.empty();

  private ImageArchives(Path directory, ArchiveImports imports) {
    this.directory = directory;
    this.imports = imports;
  }

  /**
   * Starts the imports in the background.
   *
   * @param packaged the archives of the installation, which are imported first
   * @param directory the archives of the administrator; it is created and watched
   * @param shared the directory of {@link SharedArchives}
   * @param results the file that records what was imported
   * @param failures receives a message for each archive that cannot be imported
   */
  public static ImageArchives start(
      Optional<Path> packaged, Path directory, Path shared, Path results, ImageStore store, Consumer<String> failures) {
    var groups = List.of(packaged.stream().toList(), List.of(directory, shared));
    var archives = new ImageArchives(directory, new ArchiveImports(groups, results, store, failures));
    archives.worker.start();
    return archives;
  }

  /** Waits until each archive that was there at the start is imported or has failed. */
  public void awaitImported() throws InterruptedException {
    firstScanDone.await();
  }

  /** Returns the names of the archives' images. Garbage collection keeps them, as they may not be in any registry. */
  public Set<String> images() {
    return imports.images();
  }

  ArchiveImports imports() {
    return imports;
  }

  private Next run() throws InterruptedException {
    try {
      if (watch.isEmpty()) {
        watch = Optional.of(directory.getFileSystem().newWatchService());
      }
      importAndAwaitChange(watch.orElseThrow());
      return Next.now();
    } catch (IOException failed) {
      LOG.warn("Failed to watch {}; new archives are imported at the next start: {}", directory, failed.toString());
      imports.scan();
      firstScanDone.countDown();
      return Next.done();
    }
  }

  private void importAndAwaitChange(WatchService watcher) throws IOException, InterruptedException {
    // It is registered each time, because the directory may have been removed or replaced.
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    directory.register(watcher, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE);
    imports.scan();
    firstScanDone.countDown();
    for (var key = watcher.take(); key != null; key = watcher.poll(QUIET_MILLIS, TimeUnit.MILLISECONDS)) {
      key.pollEvents();
      key.reset();
    }
  }

  private void closeWatch() {
    try {
      if (watch.isPresent()) {
        watch.get().close();
      }
    } catch (IOException failed) {
      LOG.debug("Failed to close the watch of {}: {}", directory, failed.toString());
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}
