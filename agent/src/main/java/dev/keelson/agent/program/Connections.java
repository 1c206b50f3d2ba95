package dev.keelson.agent.program;

import dev.keelson.agent.balancer.BalancerAddresses;
import dev.keelson.agent.balancer.BalancerSettings;
import dev.keelson.agent.dns.ClusterDns;
import dev.keelson.agent.dns.DnsSettings;
import dev.keelson.agent.network.NetworkSettings;
import dev.keelson.agent.network.PodNetwork;
import dev.keelson.agent.policy.NetworkPolicies;
import dev.keelson.agent.policy.PolicySettings;
import dev.keelson.agent.proxy.HealthPorts;
import dev.keelson.agent.proxy.ProxyPorts;
import dev.keelson.agent.proxy.ProxySettings;
import dev.keelson.agent.proxy.ServiceProxy;
import dev.keelson.agent.service.ServiceBook;
import dev.keelson.agent.tool.Tools;
import dev.keelson.api.lifecycle.Closer;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.informer.Informer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Everything that connects pods: network, services, policies and DNS of a node. */
final class Connections {
  private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

  /** The default directory of container runtimes for network configurations. */
  static final Path NETWORKS = Path.of("/etc/cni/net.d");

  private static final Path RESOLVERS = Path.of("/etc/resolv.conf");

  private final AgentSettings settings;
  private final ApiClient client;
  private final SecureRandom random;
  private final Consumer<Throwable> fault;

  Connections(AgentSettings settings, ApiClient client, SecureRandom random, Consumer<Throwable> fault) {
    this.settings = settings;
    this.client = client;
    this.random = random;
    this.fault = fault;
  }

  void open(Informer nodes, Closer parts) throws InterruptedException {
    boolean connected = PodNetwork.isConfigured(NETWORKS);
    var policies = parts.add(NetworkPolicies.start(
        new PolicySettings(settings.name(), Tools.HERE), client, nodes, SystemTime.CLOCK, random, fault));
    parts.add(PodNetwork.start(NetworkSettings.of(settings.name(), NETWORKS), nodes, policies.ready(), fault));
    var services = parts.add(ServiceBook.start(client, random));
    var proxy = parts.add(ServiceProxy.start(
        new ProxySettings(
            settings.name(), settings.cluster().proxyMode(), settings.cluster().chains(), Tools.HERE),
        services, nodes, SystemTime.CLOCK, fault));
    parts.add(HealthPorts.start(settings.name(), services, proxy.ready()::isDone));
    parts.add(ProxyPorts.open(settings.cluster().proxyMode(), proxy.ready()::isDone,
        () -> nodes.indexer().get(ObjectKey.of(settings.name())), SystemTime.CLOCK));
    parts.add(BalancerAddresses.start(new BalancerSettings(settings.name(), settings.address(), Tools.HERE),
        services, nodes, SystemTime.CLOCK, fault));
    var cluster = settings.cluster();
    if (!cluster.dns().isEmpty()) {
      try {
        parts.add(ClusterDns.start(
            DnsSettings.of(cluster.dns(), cluster.domain(), RESOLVERS), services, SystemTime.CLOCK, random, fault));
      } catch (IOException taken) {
        // The cluster may have a DNS in pods; what they say reaches this node's pods as well.
        LOG.warn("{}", taken.getMessage());
      }
    }
    if (connected) { // Pods would start at once, and a machine that was off has no rules.
      policies.ready().join();
    }
  }
}
