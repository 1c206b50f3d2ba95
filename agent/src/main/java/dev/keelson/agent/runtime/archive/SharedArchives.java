package dev.keelson.agent.runtime.archive;

import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.files.CatalogFollower;
import dev.keelson.orchestrator.client.files.DiskReserve;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.ImageReport;
import dev.keelson.orchestrator.client.files.PartialFile;
import dev.keelson.orchestrator.client.files.SharedImage;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches and imports the images that were loaded on a server, and deletes the archives of removed ones. The worker of
 * {@link CatalogFollower} owns it.
 */
public final class SharedArchives implements CatalogFollower.Pass {
  /** The directory's name in the agent's data directory. */
  public static final String DIRECTORY = "shared-images";

  private static final Logger LOG = LoggerFactory.getLogger(SharedArchives.class);
  /** The disk holds the archive, the runtime's copy of its layers, and the unpacked files. */
  private static final int COPIES = 3;

  private final Path directory;
  private final String architecture;
  private final PartialFile.Source servers;
  private final ArchiveImports imports;
  private final LongUnaryOperator reserve;
  private final Consumer<ImageReport> reports;
  private ImageReport reported = new ImageReport("", true, Map.of());
  private int failedPasses;

  /** {@code reserve} maps the capacity of a disk to the free bytes below which pods are evicted. */
  public SharedArchives(Path directory, String architecture, PartialFile.Source servers, ImageArchives archives,
      LongUnaryOperator reserve, Consumer<ImageReport> reports) {
    this.directory = directory;
    this.architecture = architecture;
    this.servers = servers;
    this.imports = archives.imports();
    this.reserve = reserve;
    this.reports = reports;
  }

  @Override
  public Optional<Duration> run(FileCatalog.Snapshot catalog) throws IOException, InterruptedException {
    var images = SharedImage.in(catalog).stream().filter(image -> image.architecture().equals(architecture)).toList();
    // First, so that there are never two shared archives with the same tag.
    deleteAllBut(images);
    if (images.isEmpty()) {
      return Optional.empty();
    }
    if (!reported.version().equals(catalog.version())) {
      failedPasses = 0;
      var _ = report(new ImageReport(catalog.version(), false, Map.of()));
    }
    var failures = new HashMap<String, String>();
    boolean retry = false;
    for (var image : images) {
      try {
        install(image);
        imports.failure(archive(image).target()).ifPresent(cause -> failures.put(image.name(), cause));
      } catch (IOException failed) {
        LOG.warn("Failed to fetch image {} from the servers; will retry: {}", image.name(), Causes.of(failed));
        failures.put(image.name(), Causes.of(failed));
        retry = true;
      }
    }
    retry |= !report(new ImageReport(catalog.version(), true, failures));
    return retry ? Optional.of(CatalogFollower.RETRY.after(++failedPasses)) : Optional.empty();
  }

  private PartialFile archive(SharedImage image) {
    return new PartialFile(image.entry().file(), directory.resolve(image.entry().file().sha256() + ".tar"));
  }

  private void deleteAllBut(List<SharedImage> images) throws IOException, InterruptedException {
    var kept = images.stream().map(this::archive).flatMap(each -> Stream.of(each.target(), each.partFile())).toList();
    List<Path> others;
    try (var files = Files.list(Files.createDirectories(directory))) {
      others = files.filter(file -> !kept.contains(file) && Files.isRegularFile(file)).toList();
    }
    for (var file : others) {
      Files.delete(file);
    }
    if (!others.isEmpty()) {
      imports.scan();
    }
  }

  /**
   * The modification time records the generation. Loading the same content again thus repeats the import, which may
   * have failed, or whose tag a pull may have moved since.
   */
  private void install(SharedImage image) throws IOException, InterruptedException {
    var archive = archive(image);
    var generation = FileTime.from(image.entry().generation(), TimeUnit.SECONDS);
    if (Files.exists(archive.target()) && Files.getLastModifiedTime(archive.target()).equals(generation)) {
      return;
    }
    if (!archive.file().matches(archive.target())) {
      DiskReserve.require(directory, COPIES * archive.file().size() - archive.received(),
          reserve.applyAsLong(directory.toFile().getTotalSpace()));
      archive.complete(servers);
    }
    Files.setLastModifiedTime(archive.target(), generation);
    imports.scan();
  }

  /** Returns false if it must be repeated. The images are imported even if the API refuses writes. */
  private boolean report(ImageReport report) {
    try {
      if (!report.equals(reported)) {
        reports.accept(report);
        reported = report;
      }
      return true;
    } catch (Refusal | Unreachable failed) {
      LOG.warn("Failed to report the state of the shared images; will retry: {}", failed.getMessage());
      return false;
    }
  }
}
