package dev.keelson.agent.device;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the ResourceSlices of this node whose driver has vanished, so that no more pods are scheduled for them.
 * Thread-safe. Each such driver gets a worker "slice cleanup", which ends when the slices are deleted.
 */
final class SliceCleanup implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SliceCleanup.class);
  private static final Backoff RETRY = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
  private static final String ALL = "";

  private final ApiClient client;
  private final String node;
  private final Duration grace;
  private final Predicate<String> isRegistered;
  /** The cleanup workers, by driver. Guarded by this. */
  private final Map<String, Worker> pending = new HashMap<>();
  private boolean closed;

  SliceCleanup(ApiClient client, String node, Duration grace, Predicate<String> isRegistered) {
    this.client = client;
    this.node = node;
    this.grace = grace;
    this.isRegistered = isRegistered;
  }

  void scheduleAll() {
    schedule(ALL);
  }

  /** Starts the driver's grace period, or starts it again. */
  synchronized void schedule(String driver) {
    if (!closed) {
      pending.values().removeIf(Worker::hasEnded);
      var earlier = pending.put(driver, Workers.SYSTEM.named("slice cleanup").firstAfter(grace).backoff(RETRY)
          .start(() -> delete(driver) ? Next.done() : Next.retry()));
      Optional.ofNullable(earlier).ifPresent(Worker::cancel);
    }
  }

  private synchronized boolean isInGrace(String driver) {
    var worker = pending.get(driver);
    return worker != null && !worker.hasEnded();
  }

  /** Returns false if it has to be tried again. */
  private boolean delete(String wanted) {
    try {
      var onThisNode = Selection.ofFields("spec.nodeName=" + node);
      for (var slice : client.list(ResourceSlice.TYPE, onThisNode)) {
        var driver = slice.spec().driver();
        if ((wanted.equals(ALL) ? !isInGrace(driver) : wanted.equals(driver)) && !isRegistered.test(driver)) {
          LOG.info("Deleting ResourceSlice {}, because its driver {} is not registered", slice.name(), driver);
          client.deleteIfExists(ResourceSlice.TYPE, ObjectKey.of(slice), Deletion.defaults().ifUid(slice.uid()));
        }
      }
      return true;
    } catch (Refusal | Unreachable failed) {
      LOG.debug("Failed to delete the ResourceSlices of this node: {}", failed.getMessage());
      // A server of a release without ResourceSlices responds with one of these reasons.
      return failed instanceof Refusal refusal && Set.of(Reason.NOT_FOUND, Reason.FORBIDDEN).contains(refusal.reason());
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    pending.values().forEach(Worker::cancel);
  }
}
