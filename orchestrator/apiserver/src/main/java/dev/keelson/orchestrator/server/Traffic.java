package dev.keelson.orchestrator.server;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.WaitTimer;
import dev.keelson.orchestrator.flow.Flow;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.server.metrics.CertificateExpiry;
import dev.keelson.orchestrator.server.metrics.RequestMetrics;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Applies flow control and timeouts to requests, and records their metrics. Thread-safe. */
final class Traffic implements AutoCloseable {
  private static final String APPLY = "application/apply-patch+yaml";

  private final FlowControl flowControl;
  private final Deadlines deadlines = new Deadlines();
  private final RequestMetrics metrics;
  private final CertificateExpiry certificates;

  /** {@code known} tests whether the server serves a request's resource and verb. */
  Traffic(Predicate<RequestInfo> known, FlowControl flowControl, InstantSource clock) {
    this.certificates = new CertificateExpiry(clock);
    this.metrics = new RequestMetrics(known);
    this.flowControl = flowControl;
  }

  /** Runs a request. Watches and streams have no timeout, and streams never wait for seats. */
  void run(ApiCall call, Flow flow, Runnable request) {
    if (call.info().isStream()) {
      runLong(call, request);
    } else if (call.info().verb().equals("watch")) {
      queue(call, flow, Deadlines.REQUEST_TIMEOUT, () -> runLong(call, request));
    } else {
      // WaitTimer is on the wall clock, whose steps must not time a request out.
      long arrived = SystemTime.CLOCK.monotonicNanos();
      var timeout = Deadlines.limit(call);
      queue(call, flow, timeout, () -> {
        if (deadlines.run(call, timeout, Duration.ofNanos(SystemTime.CLOCK.monotonicNanos() - arrived), request)) {
          metrics.terminated(call.info(), 504);
        }
      });
    }
  }

  private void queue(ApiCall call, Flow flow, Duration timeout, Runnable request) {
    var started = new AtomicBoolean();
    WaitTimer.begin();
    try {
      flowControl.run(call, flow, timeout, () -> {
        WaitTimer.end();
        started.set(true);
        request.run();
      });
    } catch (Refusal refused) {
      WaitTimer.end();
      if (!started.get() && refused.code() == 429) {
        metrics.terminated(call.info(), refused.code());
      }
      throw refused;
    }
  }

  private void runLong(ApiCall call, Runnable request) {
    var end = metrics.startLongRunning(call.info());
    try {
      request.run();
    } finally {
      end.run();
    }
  }

  /** Records a request's arrival, before it is authenticated. */
  void arrived(HttpCall call) {
    certificates.observe(call.clientCertificates());
  }

  void ended(ApiCall call, Duration took, Duration waited) {
    metrics.ended(call.info(), call.contentType().equals(APPLY), call.status(), took,
        call.info().isLongRunning() ? Optional.empty() : Optional.of(took.minus(waited)));
  }

  List<Family> families() {
    var families = new ArrayList<>(metrics.families());
    families.add(certificates.family());
    families.addAll(flowControl.families());
    return families;
  }

  @Override
  public void close() {
    deadlines.close();
  }
}
