package dev.keelson.agent.network.dns;

import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the node's DNS server unless the cluster has {@code --disable=dns}. The worker "dns" applies changes. */
public final class DnsSwitch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DnsSwitch.class);

  private final DnsSettings settings;
  private final Class<?> main;
  private final Path handover;
  private final Path marker;
  private final ServiceCache services;
  private final PartHealth health;
  private final Worker changes = Workers.SYSTEM.named("dns").build();
  private final CompletableFuture<Void> listening = new CompletableFuture<>();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final AtomicReference<Optional<DnsProcess>> process = new AtomicReference<>(Optional.empty());
  /** Empty after a failure, so that the next call tries again. Only the worker uses it. */
  private Optional<Boolean> applied = Optional.empty();

  /**
   * Starts nothing yet. See {@link DnsProcess#start} for the other parameters.
   *
   * @param marker a file that exists while DNS is disabled, because the next agent decides before an API server has
   *     answered
   */
  public DnsSwitch(DnsSettings settings, Class<?> main, Path handover, Path marker, ServiceCache services,
      PartHealth health) {
    this.settings = settings;
    this.main = main;
    this.handover = handover;
    this.marker = marker;
    this.services = services;
    this.health = health;
  }

  /** Restores the previous agent's setting, and returns whether DNS is on. Must precede {@link #set}. */
  public boolean resume() {
    boolean on = !Files.exists(marker);
    if (on) {
      start();
    }
    changes.start();
    return on;
  }

  /** Turns DNS on or off. The result completes when that is done, but never after {@link #close}. Thread-safe. */
  public Future<?> set(boolean on) {
    var change = new FutureTask<>(() -> apply(on), on);
    changes.post(change::run);
    return change;
  }

  private void apply(boolean on) {
    if (applied.equals(Optional.of(on))) {
      return;
    }
    applied = Optional.empty();
    try {
      if (on) {
        start();
        Files.deleteIfExists(marker);
      } else {
        stop();
        Files.write(marker, new byte[0]);
      }
      applied = Optional.of(on);
    } catch (IOException | RuntimeException failed) {
      LOG.warn("Failed to turn cluster DNS {}; will retry: {}", on ? "on" : "off", failed.toString());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void start() {
    if (process.get().isEmpty()) {
      var started = DnsProcess.start(settings, main, handover, services, health);
      process.set(Optional.of(started));
      var _ = started.listening().thenAccept(listening::complete);
      var _ = started.ready().thenAccept(ready::complete);
    }
  }

  private void stop() throws IOException, InterruptedException {
    listening.complete(null);
    ready.complete(null);
    var running = process.getAndSet(Optional.empty());
    if (running.isPresent()) {
      LOG.info("Stopping the DNS server, because the cluster has --disable=dns");
      running.get().stop();
    }
    health.working();
    DnsRemoval.stop(main, handover);
    DnsRemoval.release(settings.tools(), List.of(settings.address().getAddress().getHostAddress()));
  }

  /** Completes when the first server answers, or DNS is disabled. */
  public CompletableFuture<Void> listening() {
    return listening;
  }

  /** Completes when that server also knows all services, or DNS is disabled. */
  public CompletableFuture<Void> ready() {
    return ready;
  }

  /** Stops the worker. A server keeps running with its current records. */
  @Override
  public void close() {
    changes.cancel();
    process.get().ifPresent(DnsProcess::close);
  }
}
