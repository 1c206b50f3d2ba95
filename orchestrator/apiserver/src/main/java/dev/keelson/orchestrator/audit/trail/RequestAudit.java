package dev.keelson.orchestrator.audit.trail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.audit.policy.AuditPolicy;
import dev.keelson.orchestrator.audit.policy.Recording;
import dev.keelson.orchestrator.audit.policy.Stage;
import dev.keelson.orchestrator.audit.sink.AuditMetrics;
import dev.keelson.orchestrator.audit.sink.Sink;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decides when the events of one request are emitted. The request's thread owns an instance; the thread that times
 * requests out only sets the response in the {@link EventBuilder}.
 */
final class RequestAudit extends AuditContext {
  private static final User UNKNOWN = new User("", "", List.of(), Map.of());

  private final EventBuilder facts;
  private final AuditPolicy policy;
  private final Predicate<ObjectNode> sinks;
  private final AuditMetrics metrics;
  private final boolean onlyIfRejected;
  private final Thread owner = Thread.currentThread();
  private volatile Recording recording = Recording.NONE;
  private boolean isAuthenticated;
  private boolean isStarted;
  private boolean isDone;
  private Stage finalStage = Stage.RESPONSE_COMPLETE;

  /** @param sinks returns false if a strict sink has not stored the event */
  RequestAudit(EventBuilder facts, AuditPolicy policy, Predicate<ObjectNode> sinks, AuditMetrics metrics,
      boolean onlyIfRejected) {
    this.facts = facts;
    this.policy = policy;
    this.sinks = sinks;
    this.metrics = metrics;
    this.onlyIfRejected = onlyIfRejected;
  }

  void run(Runnable request) {
    try {
      bind(request);
    } finally {
      if (!onlyIfRejected) {
        complete();
      }
    }
  }

  @Override
  public boolean records(AuditLevel level) {
    return recording.level().includes(level);
  }

  @Override
  public void authenticated(User user) {
    if (isAuthenticated) {
      return;
    }
    isAuthenticated = true;
    recording = facts.identify(user, policy);
    if (!onlyIfRejected && !emitReceived()) {
      isDone = true;
      metrics.requestRejected();
      throw Refusals.internal("failed to store audit event");
    }
  }

  private boolean emitReceived() {
    metrics.countRequest(recording.level());
    return emit(Stage.REQUEST_RECEIVED);
  }

  @Override
  public void impersonated(User user, String constraint) {
    facts.impersonate(user, constraint);
  }

  @Override
  public void annotate(String key, String value) {
    if (records(AuditLevel.METADATA)) {
      facts.annotate(key, value);
    }
  }

  @Override
  public void requestObject(JsonNode object) {
    if (records(AuditLevel.METADATA)) {
      facts.recordRequest(object, records(AuditLevel.REQUEST));
    }
  }

  @Override
  public void responseObject(JsonNode object) {
    facts.recordResponse(object);
  }

  @Override
  public void responseTooLarge() {
    annotate(Sink.TRUNCATED, "true");
  }

  /** Sets the final stage to Panic, unless the client merely disconnected during a long response. */
  @Override
  public void failed(Throwable unexpected) {
    if (!(unexpected instanceof UncheckedIOException && facts.hasStatus())) {
      finalStage = Stage.PANIC;
    }
  }

  /** The events come before the response, so that with a blocking sink a client never sees an unrecorded result. */
  @Override
  public void responding(int code, boolean whole) {
    // The thread that times requests out serves all of them, so it must not wait for a sink.
    if (!facts.trySetStatus(code) || !Thread.currentThread().equals(owner)) {
      return;
    }
    if (!isAuthenticated) {
      // As in Kubernetes, a request that fails authentication has this one event.
      recording = facts.identify(UNKNOWN, policy);
      metrics.countRequest(recording.level());
      isDone = true;
      var _ = emit(finalStage == Stage.PANIC ? finalStage : Stage.RESPONSE_STARTED);
      return;
    }
    if (onlyIfRejected) {
      var _ = emitReceived();
    }
    emitStarted();
    if (whole) {
      complete();
    }
  }

  @Override
  public void responseEnding() {
    complete();
  }

  private void emitStarted() {
    if (!isStarted && !isDone && facts.isLongRunning()) {
      isStarted = true;
      var _ = emit(Stage.RESPONSE_STARTED);
    }
  }

  private void complete() {
    emitStarted();
    if (!isDone) {
      isDone = true;
      var _ = emit(finalStage);
    }
  }

  private boolean emit(Stage stage) {
    return !recording.includes(stage) || sinks.test(facts.event(stage, recording).tree());
  }
}
