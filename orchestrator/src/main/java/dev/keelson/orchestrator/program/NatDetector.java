package dev.keelson.orchestrator.program;

import dev.keelson.base.Causes;
import dev.keelson.base.GoDialer;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.Backoff;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates a node's annotation {@link NodeIps#BEHIND_NAT} whenever its agent opens a tunnel to this server. */
final class NatDetector {
  private static final Logger LOG = LoggerFactory.getLogger(NatDetector.class);
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofMinutes(1));
  /** Includes two retransmissions. */
  private static final Duration PROBE = Duration.ofSeconds(4);
  private static final int PORT_MAX = 65_535;

  private final ApiClient client;
  private final WorkQueue<String> queue = new WorkQueue<>(SystemTime.CLOCK, BACKOFF);
  private final Map<String, InetAddress> pending = new ConcurrentHashMap<>();

  NatDetector(ApiClient client) {
    this.client = client;
  }

  /** Closing the result stops it. */
  AutoCloseable start() {
    return Thread.ofVirtual().name("nat-detector").start(this::run)::interrupt;
  }

  /** Any thread; does not block. */
  void tunnelOpened(String node, InetAddress source) {
    pending.put(node, source);
    queue.add(node);
  }

  private void run() {
    try (queue) {
      for (var next = queue.take(); next.isPresent(); next = queue.take()) {
        var name = next.get();
        try {
          var source = pending.get(name);
          if (source != null) {
            client.find(Node.TYPE, ObjectKey.of(name)).ifPresent(node -> annotate(node, source));
            pending.remove(name, source);
          }
          queue.forget(name);
        } catch (RuntimeException failed) {
          LOG.warn("Failed to record whether node {} is behind NAT; will retry: {}", name, Causes.of(failed));
          queue.addAfterFailure(name);
        }
        queue.done(name);
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void annotate(Node node, InetAddress source) {
    var router = Optional.of(source).filter(_ -> isBehindNat(node, source, NatDetector::accepts));
    // An interrupted probe has failed without evidence.
    if (!router.equals(NodeIps.router(node)) && !Thread.currentThread().isInterrupted()) {
      var patch = Node.empty();
      var annotations = patch.editMetadata().editAnnotations();
      router.ifPresentOrElse(address -> annotations.put(NodeIps.BEHIND_NAT, IpSyntax.text(address)),
          () -> annotations.putNull(NodeIps.BEHIND_NAT));
      client.sendPatch(Node.TYPE, ObjectKey.of(node), Patch.merge(patch));
    }
  }

  /** Needs both signs: a proxy or a second interface also changes the source, and a firewall also blocks the port. */
  static boolean isBehindNat(Node node, InetAddress source, BiPredicate<InetAddress, Integer> accepts) {
    var own = NodeIps.internal(node);
    int port = node.status().daemonEndpoints().kubeletEndpoint().port();
    return !own.isEmpty() && !own.contains(source) && NodeIps.isRoutable(source) && NodeIps.isRoutable(own.getFirst())
        && port > 0 && port <= PORT_MAX && !accepts.test(own.getFirst(), port);
  }

  private static boolean accepts(InetAddress address, int port) {
    try (var _ = GoDialer.connect(IpSyntax.text(address), port, PROBE)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
