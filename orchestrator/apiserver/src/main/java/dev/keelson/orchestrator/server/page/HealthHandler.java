package dev.keelson.orchestrator.server.page;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Serves /healthz, /livez or /readyz: all checks, or a single one by name. */
public final class HealthHandler implements PathHandler {
  private static final String TEXT = "text/plain; charset=utf-8";

  private final String path;
  private final List<Check> checks;

  public record Check(String name, Probe probe) {}

  /** Tests whether a component is healthy; may block briefly. */
  @FunctionalInterface
  public interface Probe {
    boolean isHealthy();
  }

  public HealthHandler(String path, List<Check> checks) {
    this.path = path;
    this.checks = List.copyOf(checks);
  }

  @Override
  public void handle(ApiCall call) {
    var rest = call.info().path().substring(path.length());
    if (rest.isEmpty()) {
      serveAll(call);
    } else {
      serveOne(call, checks.stream().filter(check -> rest.equals("/" + check.name())).findFirst());
    }
  }

  /** Returns the handler of /metrics/slis, which reports the current result of each check of these handlers. */
  public static PathHandler sliHandler(List<HealthHandler> pages) {
    var registry = new Registry(List.of(Family.labelled("kubernetes_healthcheck", Family.Kind.GAUGE,
        "[STABLE] Result of a health check: 1 if it passes, else 0.", () -> {
          var results = new LinkedHashMap<Map<String, String>, Double>();
          pages.forEach(page -> page.checks.forEach(check -> results.put(
              Map.of("name", check.name(), "type", page.path.substring(1)), check.probe().isHealthy() ? 1.0 : 0.0)));
          return results;
        })));
    return call -> call.replyBytes(200, Registry.CONTENT_TYPE, registry.render());
  }

  private static void serveOne(ApiCall call, Optional<Check> check) {
    if (check.isEmpty()) {
      PathRouter.replyNotFound(call);
    } else if (check.get().probe().isHealthy()) {
      text(call, 200, "ok");
    } else {
      text(call, 500, "internal server error: " + check.get().name() + " failed: reason withheld\n");
    }
  }

  private void serveAll(ApiCall call) {
    var excluded = call.query().all("exclude");
    var report = new StringBuilder();
    boolean healthy = true;
    for (var check : checks) {
      if (excluded.contains(check.name())) {
        report.append("[+]").append(check.name()).append(" excluded: ok\n");
      } else if (check.probe().isHealthy()) {
        report.append("[+]").append(check.name()).append(" ok\n");
      } else {
        healthy = false;
        report.append("[-]").append(check.name()).append(" failed: reason withheld\n");
      }
    }
    var kind = path.substring(1);
    if (!healthy) {
      text(call, 500, report + kind + " check failed\n");
    } else {
      text(call, 200, call.query().has("verbose") ? report + kind + " check passed\n" : "ok");
    }
  }

  private static void text(ApiCall call, int status, String text) {
    call.replyBytes(status, TEXT, text.getBytes(StandardCharsets.UTF_8));
  }
}
