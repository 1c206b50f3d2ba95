package dev.keelson.orchestrator.audit.sink;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Causes;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.audit.sink.EventQueue.Pending;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Batching;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Mode;
import dev.keelson.orchestrator.types.audit.v1.Event;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes events to a backend. In every mode they go through a queue to the sink's worker, which owns the backend and
 * the throttle. It has a platform thread, so that a disk that hangs holds no carrier of the requests' virtual threads.
 * In the blocking modes, the request waits for the result.
 */
public final class Sink {
  /** The annotation of an event whose objects were left out. */
  public static final String TRUNCATED = "audit.k8s.io/truncated";

  /** Large enough for the largest request and its response. The limit applies even without truncation. */
  static final int EVENT_BYTES_MAX = 8 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(Sink.class);
  private static final Duration BLOCK_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  private final Backend backend;
  private final Mode mode;
  private final int eventBytesMax;
  private final EventQueue queue;
  private final Throttle throttle;
  private final InstantSource clock;
  private final LongAdder overflows;
  private final LongAdder oversized;
  private final LongAdder failures;
  private final AtomicReference<Instant> lastWarning = new AtomicReference<>(Instant.EPOCH);
  private final Worker writer;

  private Sink(Backend backend, SinkSettings settings, AuditMetrics metrics, InstantSource clock) {
    var truncation = settings.truncation();
    var batching = settings.mode() == Mode.BATCH ? settings.batching() : Batching.IMMEDIATE;
    this.backend = backend;
    this.mode = settings.mode();
    this.eventBytesMax = truncation.enabled() ? Math.min(truncation.eventBytes(), EVENT_BYTES_MAX) : EVENT_BYTES_MAX;
    this.queue = new EventQueue(batching, truncation.batchBytes());
    this.throttle = new Throttle(batching.throttling());
    this.clock = clock;
    this.overflows = metrics.dropCounter("buffered");
    this.oversized = metrics.dropCounter("truncate");
    this.failures = metrics.dropCounter(backend.name());
    this.writer = Workers.SYSTEM.named("audit-" + backend.name()).onPlatformThread().cleanUp(this::closeBackend)
        .build(this::writeBatch);
  }

  /** Starts a sink, which owns the backend from now on. */
  public static Sink start(Backend backend, SinkSettings settings, AuditMetrics metrics, InstantSource clock) {
    var sink = new Sink(backend, settings, metrics, clock);
    sink.writer.start();
    return sink;
  }

  /** Submits an event, without changing or keeping it. Returns false if a strict sink has not stored it. */
  public boolean accept(ObjectNode event) {
    try {
      return store(event) || mode != Mode.BLOCKING_STRICT;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException _) {
      warn("it has not responded for " + BLOCK_TIMEOUT.toSeconds() + " s");
    }
    return mode != Mode.BLOCKING_STRICT;
  }

  private boolean store(ObjectNode event) throws InterruptedException, ExecutionException, TimeoutException {
    var bytes = backend.encode(event);
    var pending = new Pending(bytes.length <= eventBytesMax ? bytes : backend.encode(withoutObjects(event)));
    if (pending.bytes.length > eventBytesMax) {
      oversized.increment();
      warn("an event is larger than " + eventBytesMax + " bytes even without its objects");
      return false;
    }
    boolean queued = false;
    try {
      queued = queue.add(pending, mode == Mode.BATCH ? Duration.ZERO : BLOCK_TIMEOUT);
    } finally {
      if (!queued) {
        overflows.increment();
        warn("its queue is full or closed");
      }
    }
    return queued && (mode == Mode.BATCH || pending.stored.get(BLOCK_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
  }

  private static ObjectNode withoutObjects(ObjectNode event) {
    var smaller = Event.of(event).shallowCopy().removeRequestObject().removeResponseObject()
        .setAnnotations(Map.of(TRUNCATED, "true"));
    smaller.annotations().putAll(Event.of(event).annotations());
    return smaller.tree();
  }

  private Next writeBatch() throws InterruptedException {
    var batch = queue.take();
    if (batch.isEmpty()) {
      return Next.done();
    }
    var _ = queue.pause(throttle.take(clock.instant()));
    boolean stored = send(batch.stream().map(event -> event.bytes).toList());
    if (!stored) {
      failures.add(batch.size());
    }
    batch.forEach(event -> event.stored.complete(stored));
    return Next.now();
  }

  private void closeBackend() {
    try {
      backend.close();
    } catch (IOException failed) {
      LOG.warn("Failed to close the audit {}: {}", backend.name(), Causes.of(failed));
    }
  }

  private boolean send(List<byte[]> events) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        backend.send(events);
        return true;
      } catch (IOException failed) {
        warn(Causes.of(failed));
        var delay = backend.retryAfter(failed, attempt);
        if (delay.isEmpty() || !queue.pause(delay.get())) {
          return false;
        }
      } catch (RuntimeException broken) {
        warn(broken.toString());
        return false;
      }
    }
  }

  private void warn(String cause) {
    var now = clock.instant();
    var last = lastWarning.get();
    if (Duration.between(last, now).abs().compareTo(WARNING_INTERVAL) >= 0 && lastWarning.compareAndSet(last, now)) {
      LOG.warn("Failed to write to the audit {}: {}; apiserver_audit_error_total counts the dropped events",
          backend.name(), cause);
    }
  }

  /** Takes no more events, and sends those that are waiting. */
  public void flush() {
    queue.close();
  }

  /** Waits until {@link #flush} is done, or gives up with a warning. */
  public void awaitFlushed(Duration timeout) throws InterruptedException {
    if (!writer.awaitEnd(timeout)) {
      LOG.error("The audit {} did not take the last events before the server stopped", backend.name());
    }
  }
}
