package dev.keelson.agent.program;

import dev.keelson.agent.network.dns.DnsProcess;
import dev.keelson.agent.network.dns.DnsProgram;
import dev.keelson.agent.network.dns.DnsReplacement;
import dev.keelson.agent.network.dns.DnsSettings;
import dev.keelson.agent.network.proxy.EarlyDnsRedirect;
import dev.keelson.agent.network.service.ServiceBook;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Cluster DNS on this node, and the services that it shares with the proxy. It starts before an API server has
 * answered, because static pods need outside names.
 *
 * @param settings empty without cluster DNS
 * @param listening completes when the server answers
 * @param firstStart completes when the server knows the services; empty if that of an earlier agent still runs
 */
record NodeDns(ServiceBook services, Optional<DnsSettings> settings, CompletableFuture<Void> listening,
    Optional<CompletableFuture<Void>> firstStart) {
  /** How long the first pods of a node wait for its DNS. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  static NodeDns start(AgentSettings.Cluster cluster, ApiClient client, RandomGenerator random, Readiness readiness,
      Closer parts) throws IOException, InterruptedException {
    var services = parts.add(ServiceBook.start(client, random));
    if (cluster.dns().isEmpty()) {
      DnsProgram.stop(Connections.DNS_HANDOVER);
      return new NodeDns(services, Optional.empty(), CompletableFuture.completedFuture(null), Optional.empty());
    }
    var settings = DnsSettings.of(cluster.dns(), cluster.domain(), cluster.resolvers());
    boolean running = Files.exists(Connections.DNS_HANDOVER);
    var process = parts.add(
        DnsProcess.start(settings, DnsMain.class, Connections.DNS_HANDOVER, services, readiness.part("cluster DNS")));
    EarlyDnsRedirect.write(settings.tools(), settings.address());
    return new NodeDns(services, Optional.of(settings), process.listening(),
        running ? Optional.empty() : Optional.of(process.ready()));
  }

  Optional<InetSocketAddress> address() {
    return settings.map(DnsSettings::address);
  }

  /** Says whether the cluster has DNS pods of its own at present. */
  BooleanSupplier replacement() {
    return address().<BooleanSupplier>map(server -> new DnsReplacement(services, server.getAddress()))
        .orElse(() -> false);
  }

  /** Waits until pods can resolve services, unless the server of an earlier agent does that already. */
  void awaitFirstStart(CompletableFuture<Void> redirected) {
    firstStart.ifPresent(ready -> CompletableFuture.allOf(ready, redirected)
        .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS).join());
  }
}
