package dev.keelson.api.etcd.ops;

import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.cluster.ClusterVersion;
import dev.keelson.api.etcd.metrics.HealthMetrics;
import dev.keelson.api.etcd.page.BrowserRules;
import dev.keelson.api.etcd.page.CleanPathRedirect;
import dev.keelson.api.etcd.page.HttpEndpoint;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.metrics.Registry;
import dev.keelson.store.model.Alarm;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Routes a request by its path, or responds with Go's 404. */
final class OpsHandler implements HttpHandler {
  private final Map<String, HttpEndpoint> endpoints;
  private final Map<String, HttpHandler> apis;

  private OpsHandler(Map<String, HttpEndpoint> endpoints, Map<String, HttpHandler> apis) {
    this.endpoints = endpoints;
    this.apis = apis;
  }

  static HttpHandler forClients(
      HealthChecks checks, HealthMetrics health, Registry registry, Backend backend, ClusterVersion version,
      Map<String, HttpHandler> apis, BrowserRules web) {
    var endpoints = monitoring(checks, health, registry);
    endpoints.put("/version", TextResponses.getOnly(call -> version(call, version.versionJson())));
    endpoints.put("/debug/vars", new DebugVars(backend.replica(), backend.headers().memberId()));
    return web.wrap(new CleanPathRedirect(new OpsHandler(endpoints, apis)));
  }

  /** Returns the handler for {@code --listen-metrics-urls}. */
  static HttpHandler forMonitoring(HealthChecks checks, HealthMetrics health, Registry registry) {
    return new OpsHandler(monitoring(checks, health, registry), Map.of());
  }

  @Override
  public void handle(HttpCall call) {
    String path = call.pathOctets();
    for (var api : apis.entrySet()) {
      if (path.startsWith(api.getKey())) {
        api.getValue().handle(call);
        return;
      }
    }
    endpoints.getOrDefault(call.path(), TextResponses::notFound).serve(call);
  }

  private static Map<String, HttpEndpoint> monitoring(HealthChecks checks, HealthMetrics health, Registry registry) {
    var endpoints = new LinkedHashMap<String, HttpEndpoint>();
    endpoints.put("/metrics", call -> metrics(call, checks.renderMetrics(registry)));
    endpoints.put("/health", TextResponses.getOnly(new HealthEndpoint(checks, health)));
    livez(checks, health).endpoints().forEach((path, page) -> endpoints.put(path, TextResponses.getOnly(page)));
    readyz(checks, health).endpoints().forEach((path, page) -> endpoints.put(path, TextResponses.getOnly(page)));
    return endpoints;
  }

  private static Probe livez(HealthChecks checks, HealthMetrics health) {
    return new Probe("livez", Map.of("serializable_read", () -> checks.read(true)), health);
  }

  private static Probe readyz(HealthChecks checks, HealthMetrics health) {
    var all = new LinkedHashMap<String, Probe.Check>();
    all.put("data_corruption", () -> checks.alarm(Alarm.Kind.CORRUPT));
    all.put("serializable_read", () -> checks.read(true));
    all.put("linearizable_read", () -> checks.read(false));
    all.put("non_learner", checks::nonLearner);
    return new Probe("readyz", all, health);
  }

  private static void metrics(HttpCall call, CompletableFuture<byte[]> page) {
    var _ = page.handle((body, broken) -> {
      if (broken == null) {
        call.respond(200, Registry.CONTENT_TYPE, body);
      } else {
        TextResponses.error(call, 500, "failed to collect metrics: " + HealthChecks.text(broken));
      }
      return call;
    });
  }

  private static void version(HttpCall call, CompletableFuture<String> page) {
    var _ = page.handle((body, broken) -> {
      if (broken == null) {
        call.respond(200, "application/json", TextResponses.bytes(body));
      } else {
        TextResponses.error(call, 500, "failed to determine the cluster version: " + HealthChecks.text(broken));
      }
      return call;
    });
  }
}
