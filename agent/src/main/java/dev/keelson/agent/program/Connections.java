package dev.keelson.agent.program;

import dev.keelson.agent.balancer.BalancerAddresses;
import dev.keelson.agent.balancer.BalancerSettings;
import dev.keelson.agent.dns.DnsProcess;
import dev.keelson.agent.dns.DnsProgram;
import dev.keelson.agent.dns.DnsSettings;
import dev.keelson.agent.firewall.RuleReporter;
import dev.keelson.agent.network.NetworkSettings;
import dev.keelson.agent.network.PodNetwork;
import dev.keelson.agent.policy.NetworkPolicies;
import dev.keelson.agent.policy.PolicySettings;
import dev.keelson.agent.proxy.HealthPorts;
import dev.keelson.agent.proxy.ProxyPorts;
import dev.keelson.agent.proxy.ProxySettings;
import dev.keelson.agent.proxy.ServiceProxy;
import dev.keelson.agent.proxy.plan.ClusterAddresses;
import dev.keelson.agent.readiness.Readiness;
import dev.keelson.agent.service.ServiceBook;
import dev.keelson.agent.tool.Tools;
import dev.keelson.api.lifecycle.Closer;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.Informer;
import dev.keelson.orchestrator.client.informer.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Everything that connects pods: network, services, policies and DNS of a node. */
final class Connections {
  /** The default directory of container runtimes for network configurations. */
  static final Path NETWORKS = Path.of("/etc/cni/net.d");

  private static final Path RESOLVERS = Path.of("/etc/resolv.conf");
  static final Path DNS_HANDOVER = Path.of("/run/keelson/dns.sock");
  /** How long the first pods of a node wait for its DNS. */
  private static final Duration DNS_PATIENCE = Duration.ofSeconds(15);

  private final AgentSettings settings;
  private final ApiClient client;
  private final SecureRandom random;
  private final EventRecorder events;
  private final Readiness readiness;
  private final Consumer<Throwable> fault;

  Connections(AgentSettings settings, ApiClient client, SecureRandom random, EventRecorder events,
      Readiness readiness, Consumer<Throwable> fault) {
    this.settings = settings;
    this.client = client;
    this.random = random;
    this.events = events;
    this.readiness = readiness;
    this.fault = fault;
  }

  /** Returns the listener for the pods of this node. */
  Listener open(Informer nodes, Closer parts) throws IOException {
    boolean connected = PodNetwork.isConfigured(NETWORKS);
    var policies = parts.add(NetworkPolicies.start(new PolicySettings(settings.name(), Tools.HERE), client, nodes,
        SystemTime.CLOCK, random, reporter("network policy enforcement")));
    parts.add(PodNetwork.start(NetworkSettings.of(settings.name(), NETWORKS), nodes, policies.ready(),
        SystemTime.CLOCK, reporter("pod network")));
    var services = parts.add(ServiceBook.start(client, random));
    var cluster = settings.cluster();
    var _ = services.listen(key -> { // ends with the book
      if (key.equals(ClusterAddresses.SERVERS)) {
        cluster.servers().update(services.slices(key));
      }
    });
    var dns = cluster.dns().isEmpty()
        ? Optional.<DnsSettings>empty() : Optional.of(DnsSettings.of(cluster.dns(), cluster.domain(), RESOLVERS));
    var proxy = parts.add(ServiceProxy.start(new ProxySettings(settings.name(), cluster.proxyMode(), cluster.chains(),
        settings.port(), dns.map(DnsSettings::address), Tools.HERE), services, nodes, SystemTime.CLOCK,
        reporter("service proxy")));
    parts.add(HealthPorts.start(settings.name(), services, proxy::isHealthy));
    parts.add(ProxyPorts.open(cluster.proxyMode(), proxy::isHealthy,
        () -> nodes.indexer().get(ObjectKey.of(settings.name())), SystemTime.CLOCK));
    parts.add(BalancerAddresses.start(new BalancerSettings(settings.name(), settings.address(), Tools.HERE),
        services, nodes, SystemTime.CLOCK, reporter("load balancer")));
    if (dns.isPresent()) {
      startDns(dns.get(), services, proxy, parts);
    } else {
      DnsProgram.stop(DNS_HANDOVER);
    }
    if (connected) { // Pods would start at once, and a machine that was off has no rules.
      policies.ready().join();
    }
    return (before, after) -> after.filter(_ -> before.isEmpty()).ifPresent(proxy::checkHostPorts);
  }

  private void startDns(DnsSettings dns, ServiceBook services, ServiceProxy proxy, Closer parts) {
    boolean running = Files.exists(DNS_HANDOVER);
    var process = parts.add(
        DnsProcess.start(dns, DnsMain.class, DNS_HANDOVER, services, readiness.part("cluster DNS")));
    if (!running) {
      CompletableFuture.allOf(process.ready(), proxy.ready())
          .completeOnTimeout(null, DNS_PATIENCE.toMillis(), TimeUnit.MILLISECONDS).join();
    }
  }

  private RuleReporter reporter(String part) {
    return new RuleReporter(events, readiness.part(part), fault);
  }
}
