package dev.keelson.orchestrator.client.files;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a pass whenever the catalog changes. Unlike an informer, it logs no warning when access is denied, because
 * servers without shared files deny it to nodes.
 *
 * <p>The worker "file catalog" watches, and posts each catalog to the worker "shared files", which runs the passes.
 */
public final class CatalogFollower implements AutoCloseable {
  public static final Backoff RETRY = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));

  private static final Logger LOG = LoggerFactory.getLogger(CatalogFollower.class);
  private static final Backoff RECONNECT = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15));
  private static final Duration DENIED_PAUSE = Duration.ofMinutes(1);
  private static final ResourceType TYPE = ResourceType.of(ConfigMap.TYPE);
  private static final Selection SELECTION =
      new Selection(FileCatalog.KEY.namespace(), "", "metadata.name=" + FileCatalog.KEY.name());

  private final ApiClient client;
  private final CountDownLatch attempted = new CountDownLatch(1);
  private final Worker watcher;
  private final Worker passes;
  /** The watcher sets it, and {@link #close} closes it. */
  private volatile Optional<ChangeStream> stream = Optional.empty();
  // The worker "file catalog" owns this.
  private int listFailures;
  // The worker "shared files" owns these.
  private Pass pass = _ -> Optional.empty();
  private Optional<FileCatalog.Snapshot> latest = Optional.empty();

  /** Makes a directory match the catalog. */
  @FunctionalInterface
  public interface Pass {
    /** Returns the time after which it must run again even without a change. */
    Optional<Duration> run(FileCatalog.Snapshot catalog) throws IOException, InterruptedException;
  }

  public CatalogFollower(ApiClient client) {
    this(client, Workers.SYSTEM);
  }

  CatalogFollower(ApiClient client, Workers workers) {
    this.client = client;
    this.watcher = workers.named("file catalog").build(this::watch);
    // Hashing a large file would occupy a carrier of the virtual threads for too long.
    this.passes = workers.named("shared files").onPlatformThread().backoff(RETRY)
        .onFailure(failed -> LOG.warn("Failed to update the shared files; will retry: {}", Causes.of(failed)))
        .build(this::runPass);
  }

  public void start(Pass pass) {
    this.pass = pass;
    watcher.start();
    passes.start();
  }

  /** Requests another pass. */
  public void wake() {
    passes.wake();
  }

  /** Waits for the end of the first pass, or for a failure to read the catalog. Returns false after the limit. */
  public boolean awaitAttempt(Duration limit) throws InterruptedException {
    return attempted.await(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  private Next watch() {
    try {
      var page = client.list(TYPE, SELECTION);
      listFailures = 0;
      accept(page.items().isEmpty() ? ConfigMap.ABSENT : ConfigMap.of(page.items().getFirst()));
      watchFrom(page.resourceVersion());
      return Next.after(RECONNECT.first());
    } catch (RuntimeException failed) {
      LOG.debug("Failed to watch ConfigMap {}; will retry: {}", FileCatalog.KEY, Causes.of(failed));
      attempted.countDown();
      listFailures++;
      boolean denied = failed instanceof Refusal refusal && refusal.code() == 403;
      return Next.after(RECONNECT.after(listFailures).plus(denied ? DENIED_PAUSE : Duration.ZERO));
    }
  }

  private void watchFrom(String version) {
    try (var changes = client.watch(TYPE, SELECTION, version)) {
      stream = Optional.of(changes);
      var thread = Thread.currentThread();
      for (var event = changes.next(); event.isPresent() && !thread.isInterrupted(); event = changes.next()) {
        switch (event.get().type()) {
          case ADDED, MODIFIED -> accept(ConfigMap.of(event.get().object()));
          case DELETED -> accept(ConfigMap.ABSENT);
          case BOOKMARK -> { }
        }
      }
    } finally {
      stream = Optional.empty();
    }
  }

  private void accept(ConfigMap map) {
    var next = Optional.of(FileCatalog.Snapshot.of(map));
    passes.post(() -> {
      if (!next.equals(latest)) {
        latest = next;
        wake();
      }
    });
  }

  private Next runPass() throws IOException, InterruptedException {
    if (latest.isEmpty()) {
      return Next.idle();
    }
    try {
      return pass.run(latest.get()).map(Next::after).orElseGet(Next::idle);
    } finally {
      attempted.countDown();
    }
  }

  @Override
  public void close() {
    watcher.cancel();
    passes.cancel();
    stream.ifPresent(ChangeStream::close);
    watcher.close();
    passes.close();
  }
}
