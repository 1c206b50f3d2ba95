package dev.keelson.api.etcd.ops;

import dev.keelson.api.etcd.answer.ServerVersion;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.etcd.call.TimedApplier;
import dev.keelson.api.etcd.cluster.ClusterVersion;
import dev.keelson.api.etcd.metrics.GrpcMetrics;
import dev.keelson.api.etcd.metrics.HealthMetrics;
import dev.keelson.api.etcd.metrics.MemberFacts;
import dev.keelson.api.etcd.metrics.MemberMetrics;
import dev.keelson.api.etcd.metrics.PeerMetrics;
import dev.keelson.api.etcd.metrics.WorkCounters;
import dev.keelson.api.etcd.page.BrowserRules;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.ProcessMetrics;
import dev.keelson.serving.metrics.Registry;
import dev.keelson.store.watch.WatchCounters;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The HTTP endpoints of one member for operators: health, version, metrics. */
public final class OpsEndpoints {
  private final Backend backend;
  private final ClusterVersion version;
  private final HealthChecks checks;
  private final HealthMetrics health = new HealthMetrics();
  private final GrpcMetrics grpc;
  private final Registry registry;

  /** {@code services} have their calls counted, and also timed if {@code handlingTimes}. */
  public OpsEndpoints(
      Backend backend,
      TimedApplier applier,
      ClusterVersion version,
      WatchCounters watch,
      List<ServerServiceDefinition> services,
      boolean handlingTimes,
      long quotaBytes) {
    this.backend = backend;
    this.version = version;
    this.checks = new HealthChecks(backend.headers().memberId(), backend.store(), backend.replica(), backend.reads());
    this.grpc = new GrpcMetrics(services, handlingTimes);
    var facts = new MemberFacts(
        backend.headers().memberId(), ServerVersion.SERVER, version::lastMinor, quotaBytes);
    WorkCounters workCounters = workCounters(backend.reads(), applier);
    var member = new MemberMetrics(backend.store(), backend.replica(), watch, facts, workCounters);
    this.registry = new Registry(
        Stream.of(
                grpc.families(),
                health.families(),
                member.families(),
                new PeerMetrics(backend.replica()).families(),
                backend.work().families(),
                new ProcessMetrics().families())
            .<Family>flatMap(List::stream)
            .toList());
  }

  private static WorkCounters workCounters(Reads reads, TimedApplier applier) {
    return new WorkCounters(applier.commits(), applier::slow, reads::failed, reads::timedOut);
  }

  public CallMetrics calls() {
    return grpc;
  }

  /** Handles non-gRPC requests at the client URLs. {@code apis} has further handlers by path prefix. */
  public HttpHandler clientHandler(Map<String, HttpHandler> apis, BrowserRules web) {
    return OpsHandler.forClients(
        checks, health, registry, backend, version, apis, web);
  }

  public CompletableFuture<byte[]> metrics() {
    return checks.renderMetrics(registry);
  }

  /** Handles requests at {@code --listen-metrics-urls}. */
  public HttpHandler monitoringHandler() {
    return OpsHandler.forMonitoring(checks, health, registry);
  }
}
