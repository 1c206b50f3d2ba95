package dev.keelson.orchestrator.program.monitor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.metrics.ProcessMetrics;
import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Set;

/** Health, metrics and configuration of a program. Any thread. */
public final class MonitorPages {
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final Set<String> HEALTH = Set.of("/healthz", "/livez", "/readyz");

  private final Registry metrics;
  private final ObjectNode configuration;

  /** @param configuration what {@code /configz} shows */
  public MonitorPages(WorkMetrics work, ObjectNode configuration) {
    var families = new ArrayList<>(work.families());
    families.addAll(new ProcessMetrics().families());
    this.metrics = new Registry(families);
    this.configuration = configuration;
  }

  /** Whether everybody may see a page, even without credentials. */
  static boolean isOpen(String path) {
    return HEALTH.contains(path);
  }

  /** Answers everything but the configuration. */
  void answerAnyone(HttpCall call) {
    if (isOpen(call.path())) {
      call.respond(200, TEXT, text("ok"));
    } else if (call.path().equals("/metrics")) {
      call.respond(200, Registry.CONTENT_TYPE, metrics.page());
    } else {
      call.respond(404, TEXT, text("404 page not found\n"));
    }
  }

  /** For clients that have permission. */
  void answer(HttpCall call) {
    if (call.path().equals("/configz")) {
      call.respond(200, "application/json", configuration.toString().getBytes(StandardCharsets.UTF_8));
    } else {
      answerAnyone(call);
    }
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
