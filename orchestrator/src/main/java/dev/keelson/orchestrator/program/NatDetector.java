package dev.keelson.orchestrator.program;

import dev.keelson.base.Causes;
import dev.keelson.base.GoDialer;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates a node's annotation {@link NodeIps#BEHIND_NAT} whenever its agent opens a tunnel to this server. An outage
 * can look like NAT, so the check is repeated while the annotation exists. A repeated check can only remove it, so that
 * servers which disagree do not keep overwriting each other.
 *
 * <p>The worker "nat-detector" runs the checks. Other threads only add to {@code queue} and {@code opened}.
 */
final class NatDetector {
  private static final Logger LOG = LoggerFactory.getLogger(NatDetector.class);
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));
  /** The timeout of a connection probe, long enough for two retransmissions. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);

  private final ApiClient client;
  private final WorkQueue<String> queue = new WorkQueue<>(SystemTime.CLOCK, BACKOFF);
  private final Set<String> opened = ConcurrentHashMap.newKeySet();
  private final Function<String, List<InetAddress>> tunnelSources;
  private final BiPredicate<InetAddress, Integer> accepts;

  NatDetector(
      ApiClient client, Function<String, List<InetAddress>> tunnelSources, BiPredicate<InetAddress, Integer> accepts) {
    this.client = client;
    this.tunnelSources = tunnelSources;
    this.accepts = accepts;
  }

  /** Starts the worker, which runs until the result is closed. */
  AutoCloseable start() {
    return Workers.SYSTEM.named("nat-detector").cleanUp(queue::close)
        .repeat(Duration.ZERO, () -> queue.take().ifPresent(this::reconcile))::cancel;
  }

  /** Queues a check of the node. Thread-safe; does not block. */
  void tunnelOpened(String node) {
    opened.add(node);
    queue.forget(node);
    queue.add(node);
  }

  private void reconcile(String name) {
    boolean isNew = opened.remove(name);
    try {
      if (client.find(Node.TYPE, ObjectKey.of(name)).filter(node -> updateAnnotation(node, isNew)).isPresent()) {
        queue.addAfterFailure(name);
      } else {
        queue.forget(name);
      }
    } catch (RuntimeException failed) {
      if (isNew) {
        opened.add(name);
      }
      LOG.warn("Failed to record whether node {} is behind NAT; will retry: {}", name, Causes.of(failed));
      queue.addAfterFailure(name);
    }
    queue.done(name);
  }

  /** Returns whether the check must be repeated. */
  boolean updateAnnotation(Node node, boolean isNewTunnel) {
    var sources = tunnelSources.apply(node.name());
    if (sources.isEmpty()) {
      return false;
    }
    var router = router(node, sources).flatMap(seen -> isNewTunnel ? Optional.of(seen) : NodeIps.router(node));
    // An interrupted probe has failed without evidence.
    if (!router.equals(NodeIps.router(node)) && !Thread.currentThread().isInterrupted()) {
      var patch = Node.empty();
      var annotations = patch.editMetadata().editAnnotations();
      router.ifPresentOrElse(address -> annotations.put(NodeIps.BEHIND_NAT, IpSyntax.text(address)),
          () -> annotations.putNull(NodeIps.BEHIND_NAT));
      client.sendPatch(Node.TYPE, ObjectKey.of(node), Patch.merge(patch));
    }
    return router.isPresent();
  }

  /**
   * Returns the NAT router if the tunnel comes from a foreign address and the node's port is unreachable. Both are
   * needed: a proxy or a second interface also changes the source, and a firewall also blocks the port.
   */
  private Optional<InetAddress> router(Node node, List<InetAddress> sources) {
    var agent = NodeIps.agent(node);
    if (agent.isEmpty() || hasRoutedVxlan(node)) {
      return Optional.empty();
    }
    var address = agent.get().getAddress();
    var comparable = sources.stream()
        .filter(source -> NodeIps.isRoutable(source) && source.getAddress().length == address.getAddress().length)
        .toList();
    return comparable.isEmpty() || comparable.contains(address) || accepts.test(address, agent.get().getPort())
        ? Optional.empty() : Optional.of(comparable.getLast());
  }

  private static boolean hasRoutedVxlan(Node node) {
    return !node.annotation(NodeIps.VXLAN_SOURCE).isEmpty()
        && ClusterNetwork.of(node).mode() != ClusterNetwork.Mode.WIREGUARD;
  }

  static boolean accepts(InetAddress address, int port) {
    try (var _ = GoDialer.connect(IpSyntax.text(address), port, PROBE_TIMEOUT)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
