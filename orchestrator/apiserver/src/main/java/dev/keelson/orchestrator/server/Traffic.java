package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.flow.Flow;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.server.metrics.RequestMetrics;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Limits and counts requests. */
final class Traffic implements AutoCloseable {
  private static final String APPLY = "application/apply-patch+yaml";
  private static final Set<String> STREAMS = Set.of("exec", "attach", "portforward", "proxy", "log");

  private final FlowControl flowControl;
  private final Deadlines deadlines = new Deadlines();
  private final RequestMetrics metrics;

  /** @param known whether a request is for something that is served */
  Traffic(Predicate<RequestInfo> known, FlowControl flowControl) {
    this.metrics = new RequestMetrics(known);
    this.flowControl = flowControl;
  }

  /** Watches and streams last as long as their clients like. Streams never wait for seats. */
  void run(ApiCall call, Flow flow, Runnable request) {
    if (call.info().target().filter(target -> STREAMS.contains(target.subresource())).isPresent()) {
      runLong(call, request);
    } else if (call.info().verb().equals("watch")) {
      flowControl.run(call, flow, () -> runLong(call, request));
    } else {
      flowControl.run(call, flow, () -> deadlines.run(call, request));
    }
  }

  private void runLong(ApiCall call, Runnable request) {
    var end = metrics.lasts(call.info());
    try {
      request.run();
    } finally {
      end.run();
    }
  }

  void ended(ApiCall call, Duration took) {
    metrics.ended(call.info(), call.contentType().equals(APPLY), call.status(), took);
  }

  List<Family> families() {
    var families = new ArrayList<>(metrics.families());
    families.addAll(flowControl.families());
    return families;
  }

  @Override
  public void close() {
    deadlines.close();
  }
}
