package dev.keelson.agent.pod.lifecycle;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes reports to the API with a few workers: only the newest one of each pod, and one at a time per pod. The loop
 * adds reports and the workers named "pod status" take them; the number of pods limits how many can wait.
 */
public final class StatusWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StatusWriter.class);
  /** Short, so that the status of pods is current within seconds after an outage. */
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(5);

  /** Part of the API server's error for a write that lost against concurrent updates several times. */
  private static final String MODIFIED_ERROR = "the object has been modified";
  /** Part of the API server's error for a pod that is bound to another node. */
  private static final String OTHER_NODE_ERROR = "with spec.nodeName set to itself";

  private final ApiClient client;
  private final Optional<UnsentReports> unsent;
  private final Map<ObjectKey, Report> newest = new ConcurrentHashMap<>();
  private final AtomicInteger writing = new AtomicInteger();
  private final WorkQueue<ObjectKey> keys;
  private final List<Worker> workers = new ArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition writeEnded = lock.newCondition();

  private StatusWriter(ApiClient client, InstantSource clock, Optional<UnsentReports> unsent) {
    this.client = client;
    this.unsent = unsent;
    this.keys = new WorkQueue<>(clock, BACKOFF);
  }

  /** Starts {@code inFlightMax} workers. Unsent reports are kept only in memory. */
  public static StatusWriter start(ApiClient client, int inFlightMax, InstantSource clock) {
    return start(client, inFlightMax, clock, Optional.empty());
  }

  /** Starts the workers. Unsent reports of terminations survive an agent restart in {@code directory}. */
  public static StatusWriter start(ApiClient client, int inFlightMax, InstantSource clock, Path directory)
      throws IOException {
    return start(client, inFlightMax, clock, Optional.of(UnsentReports.open(directory)));
  }

  private static StatusWriter start(
      ApiClient client, int inFlightMax, InstantSource clock, Optional<UnsentReports> unsent) {
    var reports = new StatusWriter(client, clock, unsent);
    for (int i = 0; i < inFlightMax; i++) {
      reports.workers.add(Workers.SYSTEM.named("pod status").dieOnFailure()
          .build(reports.keys.drainTo(reports::write)));
    }
    reports.workers.forEach(Worker::start);
    return reports;
  }

  /** Adds a report. An older one for the same name is dropped unless it is already being written. */
  public void offer(ObjectKey key, Report report) {
    unsent.ifPresent(store -> store.save(key, report));
    newest.put(key, report);
    keys.add(key);
  }

  /** Writes the unsent reports of an earlier agent, so that the API shows how its pods ended. Blocks up to 30 s. */
  public void catchUp() throws InterruptedException {
    if (unsent.isPresent()) {
      var found = unsent.get().loaded();
      found.forEach(this::offer);
      await(() -> found.values().stream().noneMatch(unsent.get()::isSaved), CATCH_UP_TIMEOUT);
    }
  }

  /** Returns the reports that an earlier agent could not write. */
  public Map<ObjectKey, Report> inherited() {
    return unsent.map(UnsentReports::loaded).orElse(Map.of());
  }

  /** Retries all failed reports at once, and waits a few seconds at most until they are written. */
  public void flush() throws InterruptedException {
    newest.keySet().forEach(keys::add);
    await(this::areWritten, FLUSH_TIMEOUT);
  }

  private void await(BooleanSupplier done, Duration limit) throws InterruptedException {
    lock.lock();
    try {
      long nanos = limit.toNanos();
      while (nanos > 0 && !done.getAsBoolean()) {
        nanos = writeEnded.awaitNanos(nanos);
      }
    } finally {
      lock.unlock();
    }
  }

  private void signalWriteEnded() {
    lock.lock();
    try {
      writeEnded.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Whether no report is waiting or being written. */
  public boolean areWritten() {
    return newest.isEmpty() && writing.get() == 0;
  }

  private void write(ObjectKey key) {
    writing.incrementAndGet();
    try {
      var report = newest.remove(key);
      if (report != null) {
        tryToWrite(key, report);
      }
    } finally {
      writing.decrementAndGet();
      signalWriteEnded();
    }
  }

  private void tryToWrite(ObjectKey key, Report report) {
    try {
      write(key, report);
      markDelivered(key, report);
    } catch (RuntimeException failed) {
      retry(key, report, failed);
    }
  }

  private void markDelivered(ObjectKey key, Report report) {
    keys.forget(key);
    unsent.ifPresent(store -> store.discard(report));
  }

  private void write(ObjectKey key, Report report) {
    client.sendPatch(Pod.TYPE, key, Patch.strategic(StatusPatch.of(report)).status());
    if (report.remove()) {
      client.delete(Pod.TYPE, key, Deletion.defaults().graceSeconds(0).ifUid(report.uid()));
    }
  }

  private void retry(ObjectKey key, Report report, RuntimeException failed) {
    if (failed instanceof Refusal refused && isObsolete(refused)) {
      markDelivered(key, report);
      return;
    }
    LOG.atWarn().addKeyValue("pod", key).log("Failed to update the pod's status; will retry: {}",
        failed instanceof Refusal || failed instanceof Unreachable ? failed.getMessage() : failed);
    newest.putIfAbsent(key, report);
    keys.addAfterFailure(key);
  }

  /** Whether the pod is gone, or its name has been reused. A 404 from a proxy says nothing about the pod. */
  private static boolean isObsolete(Refusal refused) {
    return (refused.reason() == Reason.NOT_FOUND && !refused.isUnknownResource())
        || (refused.reason() == Reason.CONFLICT && !refused.text().contains(MODIFIED_ERROR))
        || isNameReused(refused);
  }

  /**
   * Whether the name belongs to another pod. The patch has the uid, so the API server rejects it as invalid, or as
   * forbidden if that pod is on another node.
   */
  private static boolean isNameReused(Refusal refused) {
    return (refused.reason() == Reason.FORBIDDEN && refused.text().contains(OTHER_NODE_ERROR))
        || (refused.reason() == Reason.INVALID && refused.details().stream()
            .flatMap(details -> details.causes().stream()).anyMatch(cause -> cause.field().equals("metadata.uid")));
  }

  @Override
  public void close() {
    keys.close();
    workers.forEach(Worker::cancel);
  }
}
