package dev.keelson.api.etcd.ops;

import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.cluster.ClusterVersion;
import dev.keelson.api.etcd.metrics.HealthMetrics;
import dev.keelson.api.etcd.page.BrowserRules;
import dev.keelson.api.etcd.page.Page;
import dev.keelson.api.etcd.page.Texts;
import dev.keelson.api.etcd.page.TidyPaths;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.metrics.Registry;
import dev.keelson.store.model.Alarm;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Routes a request by its path, or responds with Go's 404. */
final class OpsHandler implements HttpHandler {
  private final Map<String, Page> pages;
  private final Map<String, HttpHandler> apis;

  private OpsHandler(Map<String, Page> pages, Map<String, HttpHandler> apis) {
    this.pages = pages;
    this.apis = apis;
  }

  static HttpHandler forClients(
      Checks checks, HealthMetrics health, Registry registry, Backend backend, ClusterVersion version,
      Map<String, HttpHandler> apis, BrowserRules web) {
    var pages = monitoring(checks, health, registry);
    pages.put("/version", Texts.getOnly(call -> version(call, version.page())));
    pages.put("/debug/vars", new DebugVars(backend.replica(), backend.headers().memberId(), FileDescriptors::limit));
    return web.guarding(new TidyPaths(new OpsHandler(pages, apis)));
  }

  /** Returns the handler for {@code --listen-metrics-urls}. */
  static HttpHandler forMonitoring(Checks checks, HealthMetrics health, Registry registry) {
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
    pages.getOrDefault(call.path(), Texts::notFound).answer(call);
  }

  private static Map<String, Page> monitoring(Checks checks, HealthMetrics health, Registry registry) {
    var pages = new LinkedHashMap<String, Page>();
    pages.put("/metrics", call -> metrics(call, checks.page(registry)));
    pages.put("/health", Texts.getOnly(new HealthPage(checks, health)));
    livez(checks, health).pages().forEach((path, page) -> pages.put(path, Texts.getOnly(page)));
    readyz(checks, health).pages().forEach((path, page) -> pages.put(path, Texts.getOnly(page)));
    return pages;
  }

  private static Probe livez(Checks checks, HealthMetrics health) {
    return new Probe("livez", Map.of("serializable_read", () -> checks.read(true)), health);
  }

  private static Probe readyz(Checks checks, HealthMetrics health) {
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
        Texts.error(call, 500, "failed to collect metrics: " + Checks.text(broken));
      }
      return call;
    });
  }

  private static void version(HttpCall call, CompletableFuture<String> page) {
    var _ = page.handle((body, broken) -> {
      if (broken == null) {
        call.respond(200, "application/json", Texts.bytes(body));
      } else {
        Texts.error(call, 500, "failed to determine the cluster version: " + Checks.text(broken));
      }
      return call;
    });
  }
}
