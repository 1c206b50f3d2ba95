package dev.keelson.orchestrator.client.files;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a pass whenever the catalog changes. At rest, it only holds a watch. Unlike an informer, it is quiet when it is
 * denied access, as nodes are by servers without shared files.
 */
public final class CatalogFollower implements AutoCloseable {
  /** For passes that have failed. */
  public static final Backoff RETRY = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));

  private static final Logger LOG = LoggerFactory.getLogger(CatalogFollower.class);
  private static final Backoff RECONNECT = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15));
  private static final Duration DENIED_PAUSE = Duration.ofMinutes(1);
  private static final Duration STOP_MAX = Duration.ofSeconds(5);
  private static final ResourceType TYPE = ResourceType.of(ConfigMap.TYPE);
  private static final Selection SELECTION =
      new Selection(FileCatalog.KEY.namespace(), "", "metadata.name=" + FileCatalog.KEY.name());

  private final ApiClient client;
  private final Semaphore due = new Semaphore(0);
  private final CountDownLatch attempted = new CountDownLatch(1);
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private volatile Optional<FileCatalog.Snapshot> latest = Optional.empty();
  private volatile Optional<ChangeStream> stream = Optional.empty();
  private volatile boolean closed;

  /** Makes a directory match the catalog. */
  @FunctionalInterface
  public interface Pass {
    /** Returns the time after which it must run again even without a change. */
    Optional<Duration> run(FileCatalog.Snapshot catalog) throws IOException, InterruptedException;
  }

  public CatalogFollower(ApiClient client) {
    this.client = client;
  }

  public void start(Pass pass) {
    threads.add(Thread.ofVirtual().name("file catalog").start(this::watch));
    // Hashing a large file would occupy a carrier of the virtual threads for too long.
    threads.add(Thread.ofPlatform().daemon().name("shared files").start(() -> work(pass)));
  }

  /** Requests another pass. */
  public void wake() {
    due.release();
  }

  /** Waits for the end of the first pass, or for a failure to read the catalog. Returns false after the limit. */
  public boolean awaitAttempt(Duration limit) throws InterruptedException {
    return attempted.await(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void watch() {
    try {
      for (int failures = 0; !closed; Thread.sleep(RECONNECT.after(failures))) {
        try {
          var page = client.list(TYPE, SELECTION);
          failures = 0;
          accept(page.items().isEmpty() ? ConfigMap.ABSENT : ConfigMap.of(page.items().getFirst()));
          watchFrom(page.resourceVersion());
        } catch (RuntimeException failed) {
          LOG.debug("Failed to watch ConfigMap {}; will retry: {}", FileCatalog.KEY, Causes.of(failed));
          attempted.countDown();
          failures++;
          if (failed instanceof Refusal refusal && refusal.code() == 403) {
            Thread.sleep(DENIED_PAUSE);
          }
        }
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void watchFrom(String version) {
    try (var changes = client.watch(TYPE, SELECTION, version)) {
      stream = Optional.of(changes);
      for (var event = changes.next(); event.isPresent() && !closed; event = changes.next()) {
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
    if (!next.equals(latest)) {
      latest = next;
      wake();
    }
  }

  private void work(Pass pass) {
    Optional<Duration> pause = Optional.empty();
    int failures = 0;
    while (!closed) {
      try {
        var _ = due.tryAcquire(pause.map(Duration::toMillis).orElse(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
        var _ = due.drainPermits();
        pause = latest.isPresent() ? pass.run(latest.get()) : Optional.empty();
        failures = 0;
      } catch (IOException | RuntimeException failed) {
        if (!closed) {
          LOG.warn("Failed to update the shared files; will retry: {}", Causes.of(failed));
        }
        pause = Optional.of(RETRY.after(++failures));
      } catch (InterruptedException ending) {
        return;
      }
      attempted.countDown();
    }
  }

  @Override
  public void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
    stream.ifPresent(ChangeStream::close);
    try {
      for (var thread : threads) {
        var _ = thread.join(STOP_MAX);
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }
}
