package dev.keelson.orchestrator.client.liveness;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;

/**
 * Opens TCP connections without sending data, so that only the other machine's kernel has to respond. Blocks.
 *
 * @param closedPort is tried if the first port is silent, as it also is when a stalled process has a full backlog
 */
public record KernelProbe(int closedPort, Sockets sockets) {
  /** A probe whose closed port is that of the discard service. */
  public static final KernelProbe DEFAULT = new KernelProbe(9);

  /** Opens a socket that is not connected yet. */
  public interface Sockets {
    SocketChannel open() throws IOException;
  }

  public KernelProbe(int closedPort) {
    this(closedPort, SocketChannel::open);
  }

  /** Returns a probe that uses other sockets, for example with a fixed source address. */
  public KernelProbe with(Sockets others) {
    return new KernelProbe(closedPort, others);
  }

  /** Probes an address, blocking for at most about {@code timeout}. */
  public Reachability probe(InetSocketAddress address, Duration timeout) {
    try (var channel = sockets.open()) {
      return connect(channel, address, timeout);
    } catch (IOException _) {
      return Reachability.UNKNOWN;
    }
  }

  /**
   * Reports the result of a probe. If the connection was accepted, this returns only when it breaks: within two seconds
   * of the machine's last response. The kernels exchange the keepalives, so neither process wakes up for them.
   */
  public void watch(InetSocketAddress address, Duration timeout, Consumer<Reachability> result) {
    try (var channel = sockets.open()) {
      result.accept(connect(channel, address, timeout));
      if (channel.isConnected()) {
        awaitBreak(channel);
      }
    } catch (IOException _) {
      result.accept(Reachability.UNKNOWN);
    }
  }

  private static void awaitBreak(SocketChannel channel) {
    try {
      channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 1).setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1)
          .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 1).setOption(StandardSocketOptions.SO_KEEPALIVE, true)
          .configureBlocking(true);
      var _ = channel.read(ByteBuffer.allocate(1));
    } catch (IOException _) {
      // One lost packet causes this too. The next probe decides.
    }
  }

  private Reachability connect(SocketChannel channel, InetSocketAddress address, Duration timeout) throws IOException {
    long firstMillis = Math.max(1, timeout.toMillis() / 4);
    try (var selector = Selector.open(); var fallback = sockets.open()) {
      begin(channel, address, selector);
      if (!isAccepted(selector, firstMillis, List.of(channel))) {
        begin(fallback, new InetSocketAddress(address.getAddress(), closedPort), selector);
        if (!isAccepted(selector, 3 * firstMillis, List.of(channel, fallback))) {
          return Thread.currentThread().isInterrupted() ? Reachability.UNKNOWN : Reachability.SILENT;
        }
      }
      return Reachability.ANSWERS;
    } catch (ConnectException refused) {
      return Reachability.ANSWERS;
    }
  }

  private static void begin(SocketChannel channel, InetSocketAddress address, Selector selector) throws IOException {
    channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
    try {
      channel.connect(address);
    } catch (NoRouteToHostException _) {
      channel.close();
    }
  }

  /** Reads the state after the wait, so that a stall of this process cannot hide a response. */
  private static boolean isAccepted(Selector selector, long millis, List<SocketChannel> channels) throws IOException {
    while (!anyAccepted(channels)) {
      selector.selectedKeys().clear();
      if (selector.select(millis) == 0) {
        return anyAccepted(channels);
      }
    }
    return true;
  }

  private static boolean anyAccepted(List<SocketChannel> channels) throws IOException {
    for (var channel : channels) {
      try {
        if (channel.isOpen() && channel.finishConnect()) {
          return true;
        }
      } catch (NoRouteToHostException _) {
        channel.close(); // ARP or a router has given up, which is silence too
      }
    }
    return false;
  }
}
