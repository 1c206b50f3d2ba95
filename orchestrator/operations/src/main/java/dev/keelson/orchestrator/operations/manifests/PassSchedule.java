package dev.keelson.orchestrator.operations.manifests;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Causes;
import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a pass when the directory or an inventory has changed, and when something has to be retried. The worker
 * "manifests" owns the fields, except that the informer sets {@code isDue} and any thread reads {@code states}.
 */
final class PassSchedule implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PassSchedule.class);
  private static final Backoff RETRIES = new Backoff(Limits.SCAN_PERIOD, Limits.RETRY_DELAY_MAX);

  private final ManifestServer server;
  private final EventWriter events;
  private final TypedInformer<Secret> inventories;
  private final Reconciler reconciler;
  private final AtomicBoolean isDue = new AtomicBoolean(true);
  private DirectoryScan previous;
  private int attempts;
  /** The scans until the next retry; negative if none is needed. */
  private long scansUntilRetry = -1;
  private String lastFailure = "";
  private volatile List<FileState> states = List.of();

  PassSchedule(ManifestServer server, String token, DirectoryScan first) {
    var client = server.client().get();
    this.server = server;
    this.previous = first;
    this.events = EventWriter.start(client, server.clock());
    this.reconciler = new Reconciler(client, new FileInventory.Holder(server.name(), server.member(), token),
        server.members(), new FileEvents(events.recorder(new EventSource("manifests", server.name()))), server.clock());
    this.inventories = TypedInformer.start(client, Secret.TYPE, Reconciler.inventories(client).selection(),
        server.random(), Secret::removeData);
    var _ = inventories.listen((_, _) -> isDue.set(true));
  }

  /** Returns true if a pass has found that this server has no files, and none to prune. */
  boolean onScan(DirectoryScan scan) {
    var before = previous;
    previous = scan;
    boolean hasChanged = !scan.equals(before);
    attempts = hasChanged ? 0 : attempts;
    // After a change, the next scan shows whether the files have settled.
    if (!isDue.getAndSet(hasChanged) && !hasChanged && --scansUntilRetry != 0) {
      return false;
    }
    var start = server.clock().instant();
    try {
      states = reconciler.reconcile(before, scan);
      lastFailure = "";
    } catch (RuntimeException failed) {
      if (!lastFailure.equals(Causes.of(failed)) && !Thread.currentThread().isInterrupted()) {
        lastFailure = Causes.of(failed);
        LOG.warn("Failed to read the inventories of the manifests; will retry: {}", lastFailure);
      }
      scansUntilRetry = RETRIES.after(++attempts).dividedBy(Limits.SCAN_PERIOD);
      return false;
    }
    if (reconciler.isUrgent(start)) {
      scansUntilRetry = 1;
    } else {
      scansUntilRetry = reconciler.isUnfinished() ? RETRIES.after(++attempts).dividedBy(Limits.SCAN_PERIOD) : -1;
    }
    return states.isEmpty() && scan.equals(DirectoryScan.EMPTY) && !hasChanged;
  }

  void addTo(ObjectNode report) {
    for (var state : states) {
      report.withArrayProperty("manifests").addObject().put("file", state.path())
          .put("state", state.phase().name().toLowerCase(Locale.ROOT)).put("message", state.message());
    }
  }

  @Override
  public void close() {
    inventories.close();
    events.close();
  }
}
