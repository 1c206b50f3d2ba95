package dev.keelson.orchestrator.program.monitor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.zpages.ZPages;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.metrics.ProcessMetrics;
import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Serves the health, metrics and configuration of a program. Thread-safe. */
public final class MonitorEndpoints {
  private static final String TEXT = "text/plain; charset=utf-8";

  private final Registry metrics;
  private final ObjectNode configuration;
  private final ZPages zpages;

  /** @param configuration what {@code /configz} shows */
  public MonitorEndpoints(WorkMetrics work, ObjectNode configuration, ZPages zpages) {
    var families = new ArrayList<>(work.families());
    families.addAll(new ProcessMetrics().families());
    this.metrics = new Registry(families);
    this.configuration = configuration;
    this.zpages = zpages;
  }

  static boolean isPublic(String path) {
    return RequestInfo.HEALTH_PATHS.contains(path);
  }

  /** Serves only health and metrics, for clients without credentials. */
  void serveAnonymous(HttpCall call) {
    if (isPublic(call.path())) {
      call.respond(200, TEXT, text("ok"));
    } else if (call.path().equals("/metrics")) {
      call.respond(200, Registry.CONTENT_TYPE, metrics.render());
    } else {
      call.respond(404, TEXT, text("404 page not found\n"));
    }
  }

  void serveAuthorized(HttpCall call) {
    var accept = call.header("accept").orElse("");
    switch (call.path()) {
      case "/configz" ->
          call.respond(200, "application/json", configuration.toString().getBytes(StandardCharsets.UTF_8));
      case "/flagz" -> respond(call, zpages.flagz(accept));
      case "/statusz" -> respond(call,
          zpages.statusz(accept, List.of("/configz", "/flagz", "/healthz", "/livez", "/metrics", "/readyz")));
      default -> serveAnonymous(call);
    }
  }

  private static void respond(HttpCall call, ZPages.Reply reply) {
    call.respond(200, reply.type(), reply.body());
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
