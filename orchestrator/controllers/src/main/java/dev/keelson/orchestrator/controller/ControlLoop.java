package dev.keelson.orchestrator.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Listener;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.metrics.QueueMetrics;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one controller: several workers take keys from its queue, and requeue them as the controller requests. They
 * share only the queue and the controller.
 */
public final class ControlLoop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ControlLoop.class);

  /** With the default backoff, these attempts take about five seconds. */
  private static final int STALE_FAILURES_MAX = 10;

  private final Controller controller;
  private final WorkQueue<ObjectKey> queue;
  private final QueueMetrics metrics;
  private final List<Worker> workers = new ArrayList<>(); // complete when start returns

  private ControlLoop(Controller controller, InstantSource clock, QueueMetrics metrics) {
    this.controller = controller;
    this.metrics = metrics;
    this.queue = new WorkQueue<>(clock, Backoff.DEFAULT, metrics);
    metrics.attach(queue);
  }

  /** Starts the loop. The workers begin when the informers have synced or the controller's sync timeout expires. */
  public static ControlLoop start(
      Controller controller, Informers informers, InstantSource clock, WorkMetrics metrics) {
    var loop = new ControlLoop(controller, clock, metrics.queue(controller.name()));
    controller.watch(loop.sources(informers));
    for (int i = 0; i < controller.workers(); i++) {
      loop.workers.add(Workers.SYSTEM.named(controller.name()).build(loop.queue.drainTo(loop::process)));
    }
    var _ = loop.whenSynced(informers).thenRun(() -> loop.workers.forEach(Worker::start));
    return loop;
  }

  public int depth() {
    return queue.depth();
  }

  @Override
  public void close() {
    queue.close();
    metrics.detach();
    workers.forEach(Worker::cancel);
  }

  private Sources sources(Informers informers) {
    return new Sources() {
      @Override
      public void on(ResourceType type, Function<ObjectNode, Stream<ObjectKey>> keys) {
        on(type, (before, after) -> {
          // Some twenty such listeners run for each change of a pod, and nearly all find no key.
          var changedKeys = new LinkedHashSet<ObjectKey>();
          Consumer<ObjectKey> add = changedKeys::add;
          if (before.isPresent()) {
            keys.apply(before.get()).forEach(add);
          }
          if (after.isPresent()) {
            keys.apply(after.get()).forEach(add);
          }
          for (var key : changedKeys) {
            queue.add(key);
          }
        });
      }

      @Override
      public void on(ResourceType type, Listener listener) {
        informers.listen(type, listener);
      }

      @Override
      public void unwatch(ResourceType type) {
        informers.release(type);
      }

      @Override
      public void enqueue(ObjectKey key) {
        queue.add(key);
      }

      @Override
      public void enqueueAfter(ObjectKey key, Duration delay) {
        queue.addAfter(key, delay);
      }

      @Override
      public void every(Duration period, Supplier<Stream<ObjectKey>> keys) {
        workers.add(Workers.SYSTEM.named(controller.name() + "-periodic").retryAfter(period).build(() -> {
          keys.get().forEach(queue::add);
          return Next.after(period);
        }));
      }
    };
  }

  private CompletableFuture<Void> whenSynced(Informers informers) {
    var synced = informers.synced();
    return controller.syncTimeout()
        .map(syncTimeout -> synced.completeOnTimeout(null, syncTimeout.toMillis(), TimeUnit.MILLISECONDS))
        .orElse(synced);
  }

  private void process(ObjectKey key) {
    switch (reconcileCatching(key)) {
      case Outcome.Settled() -> queue.forget(key);
      case Outcome.CheckAgainAfter(var delay) -> {
        queue.forget(key);
        queue.addAfter(key, delay);
      }
      case Outcome.RetryWithBackoff(var cause) -> {
        queue.addAfterFailure(key);
        logFailure(key, cause);
      }
    }
  }

  private Outcome reconcileCatching(ObjectKey key) {
    try {
      return controller.reconcile(key);
    } catch (RuntimeException failed) {
      return new Outcome.RetryWithBackoff(failed);
    }
  }

  private void logFailure(ObjectKey key, RuntimeException cause) {
    switch (cause) {
      case Refusal refusal when isStaleCache(key, refusal, queue.failures(key)) ->
          LOG.debug("{} {}: {}", controller.name(), key, refusal.text());
      case Refusal refusal ->
          LOG.warn("Controller {} failed to sync {}; will retry: {}", controller.name(), key, refusal.text());
      case Unreachable broken -> LOG.debug("{} {}: {}", controller.name(), key, broken.getMessage());
      default -> LOG.error("Controller {} failed to sync {}; will retry", controller.name(), key, cause);
    }
  }

  /**
   * Whether the failure only means that the cache was stale: a conflict, or for a few seconds a 404 for the key's name.
   * A lasting 404 concerns another object with the same name.
   */
  static boolean isStaleCache(ObjectKey key, Refusal refusal, int failures) {
    boolean isDeleted = refusal.reason() == Reason.NOT_FOUND
        && refusal.details().filter(details -> details.name().equals(key.name())).isPresent();
    return refusal.reason() == Reason.CONFLICT || (isDeleted && failures <= STALE_FAILURES_MAX);
  }
}
