package dev.keelson.orchestrator.config;

import dev.keelson.base.Causes;
import dev.keelson.base.TextFile;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.MetricVector;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a configuration file again when its content changes. An invalid change is logged and has no effect. The
 * worker "config-reload" owns the mutable fields, and calls the loader.
 */
public final class ReloadedFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReloadedFile.class);
  /** Polling also notices a replaced symlink, and works on every file system. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
  /** The cause may be in another file, so a rejected content is tried again. */
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  private final Path path;
  private final Loader loader;
  private final InstantSource clock;
  private final MetricVector reloads;
  private final MetricVector reloadTimes;
  private final Worker worker = Workers.SYSTEM.named("config-reload").firstAfter(POLL_INTERVAL).build(this::poll);
  private String lastContent;
  private String problem = "";
  private Instant retryAt = Instant.MIN;

  /** Applies the whole file, or fails and changes nothing. */
  @FunctionalInterface
  public interface Loader {
    void load(TextFile file) throws IOException;
  }

  /**
   * Creates the reloader, which does not poll before {@link #start}.
   *
   * @param topic {@code authentication} or {@code authorization}, for the names of metrics
   * @param loaded the content that is in effect
   */
  public ReloadedFile(String topic, Path path, TextFile loaded, Loader loader, InstantSource clock) {
    this.path = path;
    this.loader = loader;
    this.clock = clock;
    this.lastContent = loaded.text();
    var prefix = "apiserver_" + topic + "_config_controller_automatic_reload";
    this.reloads = new MetricVector(Family.Kind.COUNTER, prefix + "s_total", "Reloads of the file.", "status");
    this.reloadTimes = new MetricVector(
        Family.Kind.GAUGE, prefix + "_last_timestamp_seconds", "Time of the last reload of the file.", "status");
  }

  public ReloadedFile start() {
    worker.start();
    return this;
  }

  public List<Family> families() {
    return List.of(reloads.family(), reloadTimes.family());
  }

  private Next poll() {
    check();
    return Next.after(POLL_INTERVAL);
  }

  private void check() {
    try {
      var file = TextFile.read(path);
      if (file.text().equals(lastContent) && (problem.isEmpty() || clock.instant().isBefore(retryAt))) {
        return;
      }
      lastContent = file.text();
      loader.load(file);
      problem = "";
      count("success");
      LOG.info("Reloaded {}", path);
    } catch (IOException | RuntimeException invalid) {
      retryAt = clock.instant().plus(RETRY_INTERVAL);
      if (!problem.equals(Causes.of(invalid)) && !Thread.currentThread().isInterrupted()) {
        problem = Causes.of(invalid);
        count("failure");
        LOG.error("Failed to reload the configuration; the previous one stays in effect: {}", problem);
      }
    }
  }

  private void count(String status) {
    reloads.increment(status);
    reloadTimes.set((double) clock.instant().getEpochSecond(), status);
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
