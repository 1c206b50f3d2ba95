package dev.keelson.orchestrator.audit.trail;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Uuids;
import dev.keelson.orchestrator.audit.policy.AuditPolicy;
import dev.keelson.orchestrator.audit.sink.AuditMetrics;
import dev.keelson.orchestrator.audit.sink.Sink;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** Gives each request its audit ID and, if there is a policy, records it. Thread-safe. */
public final class Auditor implements AutoCloseable {
  private static final Pattern VALID_AUDIT_ID = Pattern.compile("[!-~]{1,128}");

  /** This wait and {@link #FLUSH_TIMEOUT} together fit into the five seconds in which the server stops. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(500);
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);

  private final Optional<AuditPolicy> policy;
  private final List<Sink> sinks = new ArrayList<>();
  private final AuditMetrics metrics = new AuditMetrics();
  private final Semaphore running = new Semaphore(Integer.MAX_VALUE);
  private final InstantSource clock;
  private final RandomGenerator random;

  private Auditor(Optional<AuditPolicy> policy, InstantSource clock, RandomGenerator random) {
    this.policy = policy;
    this.clock = clock;
    this.random = random;
  }

  public static Auditor open(AuditSettings settings, InstantSource clock, RandomGenerator random) throws IOException {
    var auditor = new Auditor(settings.policy(), clock, random);
    try {
      for (var each : settings.destinations()) {
        auditor.sinks.add(Sink.start(each.backend().open(clock), each.sink(), auditor.metrics, clock));
      }
    } catch (IOException refused) {
      auditor.close();
      throw refused;
    }
    return auditor;
  }

  /** Serves a request on this thread, by calling {@code request} with its audit ID. */
  public void run(HttpCall http, Consumer<String> request) {
    run(http, request, false);
  }

  /** Like {@link #run}, for a check before the body has arrived: it is recorded only if it rejects the request. */
  public void runCheck(HttpCall http, Consumer<String> check) {
    run(http, check, true);
  }

  private void run(HttpCall http, Consumer<String> request, boolean onlyIfRejected) {
    var id = http.header("audit-id").filter(given -> VALID_AUDIT_ID.matcher(given).matches())
        .orElseGet(() -> Uuids.random(random));
    if (policy.isEmpty()) {
      request.accept(id);
      return;
    }
    int permits = running.tryAcquire() ? 1 : 0;
    try {
      new RequestAudit(new EventBuilder(http, id, clock), policy.get(), this::emit, metrics, onlyIfRejected)
          .run(() -> request.accept(id));
    } finally {
      running.release(permits);
    }
  }

  private boolean emit(ObjectNode event) {
    metrics.eventCreated();
    boolean stored = true;
    for (var sink : sinks) {
      stored &= sink.accept(event);
    }
    return stored;
  }

  public List<Family> families() {
    return metrics.families();
  }

  /** Lets the requests whose connections were just closed write their last events, and flushes the sinks. */
  @Override
  public void close() {
    try {
      var _ = running.tryAcquire(Integer.MAX_VALUE, DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      sinks.forEach(Sink::flush);
      for (var sink : sinks) {
        sink.awaitFlushed(FLUSH_TIMEOUT);
      }
    } catch (InterruptedException interrupted) {
      sinks.forEach(Sink::flush);
      Thread.currentThread().interrupt();
    }
  }
}
