package dev.keelson.agent.network.peer;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the connections of other nodes' {@link PeerPath}s, and keeps the latest of each. It never reads. A worker
 * "probe listener" owns the connections.
 */
final class ProbeListener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProbeListener.class);

  /** The delay after a failure, such as a lack of file descriptors. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final ServerSocketChannel socket;
  private final Predicate<InetAddress> isPeer;
  private final Map<InetAddress, SocketChannel> held = new HashMap<>();
  private final Worker worker = Workers.SYSTEM.named("probe listener").dieOnFailure().cleanUp(this::release)
      .build(this::accept);

  private ProbeListener(ServerSocketChannel socket, Predicate<InetAddress> isPeer) {
    this.socket = socket;
    this.isPeer = isPeer;
  }

  /** Fails while this node lacks the address. */
  static ProbeListener start(InetAddress address, Predicate<InetAddress> isPeer, Tools tools) throws IOException {
    var socket = tools.runInNamespace(ServerSocketChannel::open);
    try {
      socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(new InetSocketAddress(address, PeerReports.PORT));
    } catch (IOException failed) {
      socket.close();
      throw failed;
    }
    var listener = new ProbeListener(socket, isPeer);
    listener.worker.start();
    return listener;
  }

  private Next accept() {
    try {
      hold(socket.accept());
      return Next.now();
    } catch (IOException failed) {
      LOG.debug("Failed to accept a probe: {}", failed.toString());
      return Next.after(RETRY_DELAY);
    }
  }

  private void release() {
    closeQuietly(socket);
    held.values().forEach(ProbeListener::closeQuietly);
  }

  /** Keeps one connection per peer and closes all others, so that pods cannot use up the agent's descriptors. */
  private void hold(SocketChannel connection) {
    var from = connection.socket().getInetAddress();
    Optional.ofNullable(held.put(from, connection)).ifPresent(ProbeListener::closeQuietly);
    for (var stranger : held.keySet().stream().filter(isPeer.negate()).toList()) {
      Optional.ofNullable(held.remove(stranger)).ifPresent(ProbeListener::closeQuietly);
    }
  }

  private static void closeQuietly(Closeable channel) {
    try {
      channel.close();
    } catch (IOException failed) {
      LOG.debug("Failed to close the socket of a probe: {}", failed.toString());
    }
  }

  @Override
  public void close() {
    worker.close();
    closeQuietly(socket); // A worker that never ran its task does not clean up.
  }
}
