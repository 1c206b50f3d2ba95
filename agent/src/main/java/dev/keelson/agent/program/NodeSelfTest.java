package dev.keelson.agent.program;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.PodRanges;
import dev.keelson.agent.network.podnetwork.NetworkSettings;
import dev.keelson.agent.network.podnetwork.PodNetwork;
import dev.keelson.agent.network.selftest.Check;
import dev.keelson.agent.network.selftest.SelfTest;
import dev.keelson.agent.network.selftest.SelfTestSettings;
import dev.keelson.agent.network.selftest.SelfTestSettings.Scope;
import dev.keelson.agent.node.NodeEvents;
import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Connects the self-test to the node's readiness, events and network. */
final class NodeSelfTest {
  static final Path FAILURE_MARKER = NodeBaseline.RUN.resolve("self-test-failed");

  private final String nodeName;
  private final Readiness readiness;
  private final Runnable onFirstResult;

  /**
   * Call before the node reports its status. A new node, and one that failed under the previous agent, is not Ready
   * before the first result. Any other stays Ready meanwhile, so that a restart of the agent does not disturb its pods.
   */
  NodeSelfTest(AgentSettings settings, Readiness readiness, EventRecorder events) {
    this.nodeName = settings.name();
    this.readiness = readiness;
    boolean isNew = !Files.exists(settings.data().resolve(StoredRegistration.UID_FILE))
        && !PodNetwork.isConfigured(NodeNetworking.CNI_CONFIG_DIR);
    this.onFirstResult = isNew || Files.exists(FAILURE_MARKER)
        ? readiness.waitFor("the network self-test has not passed yet") : () -> { };
    readiness.onFailure(message ->
        events.record(NodeEvents.reference(nodeName), EventType.WARNING, "SelfTestFailed", message));
  }

  /** Starts the test. {@code network} completes when pods can be attached. */
  SelfTest start(NetworkSettings podNetwork, TypedInformer<Node> nodes, NodeDns dns, CompletableFuture<Void> network) {
    var replacement = dns.replacementCheck();
    // A loopback address serves only pods with hostNetwork.
    var server = dns.settings().filter(own -> !own.address().getAddress().isLoopbackAddress())
        .map(own -> new SelfTestSettings.Dns(own.address(), own.domain(), DatagramChannel::open));
    var settings = new SelfTestSettings(PodNetwork.configuration(podNetwork.directories().configurations()),
        podNetwork.addressStores(), FAILURE_MARKER, server,
        () -> scope(nodes.lister().get(ObjectKey.of(nodeName)), replacement.getAsBoolean()),
        SelfTestSettings.Timing.DEFAULT, Tools.HOST);
    var start = new SelfTest.Start(network, dns.listening(), onFirstResult);
    return SelfTest.start(settings, start, readiness, ForwardClock.SYSTEM, new SecureRandom());
  }

  /** Selects the checks, without those of features that other programs provide. */
  static Scope scope(Optional<Node> node, boolean dnsIsReplaced) {
    var cluster = node.map(ClusterNetwork::of).orElse(ClusterNetwork.DEFAULT);
    var checks = EnumSet.allOf(Check.class);
    checks.removeIf(check -> cluster.mode() == ClusterNetwork.Mode.NONE || switch (check) {
      case FORWARDING -> false;
      case POLICIES -> !cluster.networkPolicy();
      case SERVICES -> !cluster.serviceProxy();
      case DNS -> dnsIsReplaced || !cluster.dns();
    });
    return new Scope(checks, node.map(own -> PodRanges.Claim.of(own).cluster()).orElse(List.of()));
  }
}
