package dev.keelson.orchestrator.storage;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly compacts the store's history, so that it does not grow forever.
 *
 * <p>All API servers of a cluster do this, including kube-apiservers, and coordinate through a key in the store. The
 * first one to change the key compacts to the revision of one interval before; the others wait for the next interval
 * (apiserver's storage/etcd3/compact.go). The worker "api-compactor" runs the rounds.
 */
public final class Compactor implements AutoCloseable {
  /** The default of kube-apiserver's {@code --etcd-compaction-interval}. */
  public static final Duration INTERVAL = Duration.ofMinutes(5);

  static final String KEY = "compact_rev_key";

  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  private final ObjectStore store;
  private final Worker worker;

  // The worker owns the following fields.
  private long keyRevision;
  private long target;

  private Compactor(ObjectStore store, Workers workers) {
    this.store = store;
    this.worker = workers.named("api-compactor").firstAfter(INTERVAL).retryAfter(INTERVAL).build(this::compact);
  }

  public static Compactor start(ObjectStore store, Workers workers) {
    var compactor = new Compactor(store, workers);
    compactor.worker.start();
    return compactor;
  }

  /** Returns a compactor whose worker does not start; the caller runs each round. */
  static Compactor withoutWorker(ObjectStore store) {
    return new Compactor(store, Workers.SYSTEM);
  }

  void compactOnce() {
    byte[] marker = Long.toString(target).getBytes(StandardCharsets.US_ASCII);
    switch (store.replace(KEY, marker, keyRevision)) {
      case Swap.Succeeded(long revision) -> {
        if (target != 0) {
          store.compact(target);
        }
        keyRevision = revision;
        target = revision;
      }
      case Swap.Conflict(var current) -> {
        keyRevision = current.map(Stored::revision).orElse(0L);
        target = store.currentRevision();
      }
    }
  }

  @Override
  public void close() {
    worker.cancel();
  }

  private Next compact() {
    try {
      compactOnce();
    } catch (Refusal transientFailure) {
      LOG.info("Failed to compact the store's history; will retry: {}", transientFailure.text());
    }
    return Next.after(INTERVAL);
  }
}
