package dev.keelson.agent.program;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.balancer.BalancerAddresses;
import dev.keelson.agent.network.balancer.BalancerSettings;
import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.agent.network.peer.PathChangeNotifier;
import dev.keelson.agent.network.peer.PeerMonitor;
import dev.keelson.agent.network.peer.PeerMonitor.Verdicts;
import dev.keelson.agent.network.podnetwork.NetworkSettings;
import dev.keelson.agent.network.podnetwork.PodNetwork;
import dev.keelson.agent.network.policy.NetworkPolicies;
import dev.keelson.agent.network.policy.PolicySettings;
import dev.keelson.agent.network.proxy.DisputedPods;
import dev.keelson.agent.network.proxy.ProxyListeners;
import dev.keelson.agent.network.proxy.ProxySettings;
import dev.keelson.agent.network.proxy.ServiceProxy;
import dev.keelson.agent.network.proxy.plan.ClusterAddresses;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.ObjectListener;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Starts the pod network, service proxy, network policies and load balancer addresses, on the thread "start". */
final class NodeNetworking {
  static final Path CNI_CONFIG_DIR = Path.of("/etc/cni/net.d");

  static final Path DNS_HANDOVER = Path.of("/run/keelson/dns.sock");

  private final AgentSettings settings;
  private final ApiClient client;
  private final SecureRandom random;
  private final EventRecorder events;
  private final Readiness readiness;
  private final Consumer<Throwable> onFatalError;

  /** Completes when the informers have synced with the API server, rather than with the node's saved state. */
  private final CompletableFuture<Void> liveSync;

  NodeNetworking(AgentSettings settings, ApiClient client, SecureRandom random, EventRecorder events,
      Readiness readiness, Consumer<Throwable> onFatalError, CompletableFuture<Void> liveSync) {
    this.settings = settings;
    this.client = client;
    this.random = random;
    this.events = events;
    this.readiness = readiness;
    this.onFatalError = onFatalError;
    this.liveSync = liveSync;
  }

  /** Returns the listener for the pods of this node. */
  ObjectListener<Pod> open(NetworkSettings podNetwork, TypedInformer<Node> nodes, NodeDns dns, NodeSelfTest selfTest,
      DisputedPods disputed, Closer parts, AgentMetrics metrics) throws IOException {
    boolean cniConfigured = PodNetwork.isConfigured(CNI_CONFIG_DIR);
    var policies = parts.add(NetworkPolicies.start(new PolicySettings(settings.name(), Tools.HOST), client, nodes,
        ForwardClock.SYSTEM, random, reporter("network policy enforcement")));
    var network = parts.add(
        PodNetwork.start(podNetwork, nodes, policies.ready(), ForwardClock.SYSTEM, reporter("pod network")));
    dns.watchNode(nodes, settings.name());
    var services = dns.services();
    var cluster = settings.cluster();
    // On a worker, because it writes a file. A disk that hangs must not hold up the changes of other Services.
    var learner = parts.add(Workers.SYSTEM.named("known servers").firstWhenWoken().start(() -> {
      cluster.servers().update(services.slices(ClusterAddresses.SERVERS));
      return Next.idle();
    }));
    var _ = services.listen(key -> { // never unsubscribed: it lives as long as the services
      if (key.equals(ClusterAddresses.SERVERS)) {
        learner.wake();
      }
    });
    var proxy = parts.add(ServiceProxy.start(new ProxySettings(settings.name(), cluster.proxyMode(), cluster.chains(),
        settings.port(), dns.address(), Tools.HOST, disputed), services, nodes, ForwardClock.SYSTEM,
        reporter("service proxy")));
    // Other nodes may have taken over the addresses that the saved state assigns to this one.
    var balancer = parts.add(BalancerAddresses.start(
        new BalancerSettings(settings.name(), settings.address(), Tools.HOST), services, nodes, liveSync,
        ForwardClock.SYSTEM, reporter("load balancer")));
    parts.add(PeerMonitor.start(podNetwork, nodes, network.ready(), ForwardClock.MONOTONIC,
        new PeerMonitor.Listener(network::checkPath, peerListener(proxy, balancer, nodes))));
    parts.add(selfTest.start(podNetwork, nodes, dns, network.ready()));
    parts.add(ProxyListeners.start(settings.name(), cluster.proxyMode(), proxy, services, nodes, ForwardClock.SYSTEM,
        () -> metrics.withProcess(proxy.metrics())));
    metrics.add(proxy::metrics);
    dns.awaitFirstStart(proxy.ready());
    if (cniConfigured) { // Pods would start at once, and a machine that was off has no rules.
      policies.ready().join();
    }
    // Saved pods also wait for the kernel settings, without which policies miss the traffic on the bridge.
    CompletableFuture.anyOf(liveSync, network.ready()).join();
    return (before, after) -> {
      network.podChanged(before, after);
      trackMarks(disputed, before, after);
      after.filter(_ -> before.isEmpty()).ifPresent(proxy::checkHostPorts);
    };
  }

  private static void trackMarks(DisputedPods disputed, Optional<Pod> before, Optional<Pod> after) {
    before.map(Pod::uid).filter(uid -> !uid.equals(after.map(Pod::uid).orElse(""))).ifPresent(disputed::forget);
    after.filter(pod -> !pod.status().isTrue("Ready")).ifPresent(pod -> {
      if (Report.isMarkedUnready(pod)) {
        disputed.marked(pod.uid());
      } else {
        disputed.settled(pod.uid());
      }
    });
  }

  private Consumer<Verdicts> peerListener(ServiceProxy proxy, BalancerAddresses balancer, TypedInformer<Node> nodes) {
    var ends = new PathChangeNotifier(settings.name(), names -> checkServersOn(names, nodes));
    return now -> {
      proxy.avoid(now.silentNetworks());
      balancer.setPeers(now.silentNodes(), now.respondingNodes());
      ends.accept(now);
    };
  }

  private void checkServersOn(Set<String> names, TypedInformer<Node> nodes) {
    var ends = names.stream().flatMap(name -> nodes.lister().get(ObjectKey.of(name)).stream()).toList();
    settings.cluster().servers().learned().suspect(url -> ends.stream().anyMatch(node -> Machines.isHostOf(node, url)));
  }

  private RuleReporter reporter(String part) {
    return new RuleReporter(events, readiness.part(part), onFatalError);
  }
}
