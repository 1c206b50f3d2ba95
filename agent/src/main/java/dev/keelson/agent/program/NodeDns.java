package dev.keelson.agent.program;

import dev.keelson.agent.network.dns.DnsProgram;
import dev.keelson.agent.network.dns.DnsSettings;
import dev.keelson.agent.network.dns.DnsSwitch;
import dev.keelson.agent.network.dns.ExternalDnsCheck;
import dev.keelson.agent.network.proxy.EarlyDnsRedirect;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.types.core.v1.Node;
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
 * responded, because static pods need external names.
 *
 * @param settings empty without cluster DNS
 * @param server empty without cluster DNS
 * @param firstStart completes when the server knows the services; empty if the server of an earlier agent still runs
 */
record NodeDns(ServiceCache services, Optional<DnsSettings> settings, Optional<DnsSwitch> server,
    Optional<CompletableFuture<Void>> firstStart) {
  /** A marker file in the data directory that exists while the cluster has {@code --disable=dns}. */
  static final String DISABLED_FILE = "dns-disabled";
  /** How long the first pods of a node wait for its DNS. */
  private static final Duration FIRST_START_WAIT = Duration.ofSeconds(15);

  static NodeDns start(AgentSettings agent, ApiClient client, RandomGenerator random, Readiness readiness,
      Closer parts) throws IOException, InterruptedException {
    var cluster = agent.cluster();
    var services = parts.add(ServiceCache.start(client, random));
    if (cluster.dns().isEmpty()) {
      DnsProgram.stop(NodeNetworking.DNS_HANDOVER);
      return new NodeDns(services, Optional.empty(), Optional.empty(), Optional.empty());
    }
    var settings = DnsSettings.of(cluster.dns(), cluster.domain(), cluster.resolvers());
    boolean running = Files.exists(NodeNetworking.DNS_HANDOVER);
    var server = parts.add(new DnsSwitch(settings, DnsMain.class, NodeNetworking.DNS_HANDOVER,
        agent.data().resolve(DISABLED_FILE), services, readiness.part("cluster DNS")));
    if (server.resume()) {
      EarlyDnsRedirect.write(settings.tools(), settings.address());
    }
    return new NodeDns(services, Optional.of(settings), Optional.of(server),
        running ? Optional.empty() : Optional.of(server.ready()));
  }

  /** Turns the server off and on as the node's annotation says, until the informer is closed. */
  void watchNode(TypedInformer<Node> nodes, String nodeName) {
    var _ = nodes.listen((_, after) -> {
      if (server.isPresent() && after.isPresent() && after.get().name().equals(nodeName)) {
        var _ = server.get().set(ClusterNetwork.of(after.get()).dns());
      }
    });
  }

  /** Completes when the server is listening, or at once if there is none. */
  CompletableFuture<Void> listening() {
    return server.map(DnsSwitch::listening).orElse(CompletableFuture.completedFuture(null));
  }

  Optional<InetSocketAddress> address() {
    return settings.map(DnsSettings::address);
  }

  /** Returns a check of whether the cluster has DNS pods of its own at present. */
  BooleanSupplier replacementCheck() {
    return address().<BooleanSupplier>map(own -> new ExternalDnsCheck(services, own.getAddress()))
        .orElse(() -> false);
  }

  /** Waits until pods can resolve services, unless the server of an earlier agent does that already. */
  void awaitFirstStart(CompletableFuture<Void> redirected) {
    firstStart.ifPresent(ready -> CompletableFuture.allOf(ready, redirected)
        .completeOnTimeout(null, FIRST_START_WAIT.toMillis(), TimeUnit.MILLISECONDS).join());
  }
}
