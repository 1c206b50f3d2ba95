package dev.keelson.agent.server;

import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.zpages.ZPages;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Routes an authorized request by the first segment of its path. Runs on the request's thread. */
final class RequestHandlers {
  /** Endpoints without subpaths. */
  private static final Set<String> LEAF_ENDPOINTS = Set.of("healthz", "pods", "runningpods", "configz", "flagz",
      "statusz");
  private static final List<String> DEBUG_PATHS = List.of("/configz", "/flagz", "/healthz", "/metrics");
  /** The names of kubelet's health checks. */
  private static final Set<String> CHECKS = Set.of("ping", "log", "syncloop");
  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain; charset=utf-8";

  private final NodeServerSettings settings;
  private final NodePods nodePods;
  private final StatsProvider stats;
  private final ContainerLogsHandler logs;
  private final LogDirectory directory;
  private final StreamHandlers streams;
  private final NodeMetrics metrics;
  private final MetricSources sources;
  private final ZPages zpages;
  private final Function<String, Reachability> peers;

  RequestHandlers(NodeServerSettings settings, NodePods nodePods, Streams streams, StatsProvider stats,
      MetricSources sources, Function<String, Reachability> peers, InstantSource clock) {
    this.peers = peers;
    this.settings = settings;
    this.nodePods = nodePods;
    this.stats = stats;
    this.zpages = new ZPages("kubelet", Release.LATEST, settings.flags(), clock);
    this.logs = new ContainerLogsHandler(nodePods, clock);
    this.directory = new LogDirectory(settings.logs());
    this.streams = new StreamHandlers(nodePods, streams, clock);
    this.metrics = new NodeMetrics(settings.nodeName(), nodePods, sources.agent());
    this.sources = sources;
  }

  void handleRequest(HttpCall call, Route route) {
    if (LEAF_ENDPOINTS.contains(route.page()) && !String.join("", route.rest()).isEmpty() && !isHealthCheck(route)) {
      throw notFound();
    }
    switch (route.page()) {
      case "healthz" -> reply(call, TEXT, "ok");
      case "pods" -> reply(call, JSON, PodLists.all(nodePods.pods()).toString());
      case "runningpods" -> reply(call, JSON, PodLists.all(PodLists.running(nodePods.pods())).toString());
      case "containerLogs" -> logs.handleRequest(call, route);
      case "exec" -> streams.exec(call, route);
      case "attach" -> streams.attach(call, route);
      case "portForward" -> streams.portForward(call, route);
      case "run" -> streams.run(call, route);
      case "logs" -> directory.handleRequest(call, route);
      case "stats" -> stats(call, route);
      case "metrics" -> metrics(call, route);
      case Machines.REACHABILITY_PATH -> reply(call, TEXT, peers.apply(String.join("/", route.rest())).name());
      case "configz" -> reply(call, JSON, settings.configuration().toString());
      case "flagz" -> reply(call, zpages.flagz(call.header("accept").orElse("")));
      case "statusz" -> reply(call, zpages.statusz(call.header("accept").orElse(""), DEBUG_PATHS));
      default -> throw notFound();
    }
  }

  private static boolean isHealthCheck(Route route) {
    return route.page().equals("healthz") && CHECKS.contains(String.join("/", route.rest()));
  }

  private void stats(HttpCall call, Route route) {
    switch (String.join("/", route.rest())) {
      case "summary" -> reply(call, JSON, stats.summary());
      case "history" -> reply(call, JSON, stats.history());
      default -> throw notFound();
    }
  }

  private void metrics(HttpCall call, Route route) {
    switch (String.join("/", route.rest())) {
      case "" -> call.respond(200, Registry.CONTENT_TYPE, metrics.render());
      case "probes" -> call.respond(200, Registry.CONTENT_TYPE, new Registry(sources.probes().get()).render());
      case "cadvisor" -> reply(call, Registry.CONTENT_TYPE, stats.cadvisor());
      case "resource" -> reply(call, Registry.CONTENT_TYPE, stats.resource());
      default -> throw notFound();
    }
  }

  private static Refusal notFound() {
    return new Refusal(Reason.NOT_FOUND, "404 page not found");
  }

  private static void reply(HttpCall call, ZPages.Reply reply) {
    call.respond(200, reply.type(), reply.body());
  }

  private static void reply(HttpCall call, String type, String text) {
    call.respond(200, type, text.getBytes(StandardCharsets.UTF_8));
  }
}
