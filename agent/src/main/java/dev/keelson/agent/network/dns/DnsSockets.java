package dev.keelson.agent.network.dns;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;

/** Opens the same port for UDP and TCP: clients repeat a query over TCP when the response is too long for UDP. */
record DnsSockets(DatagramChannel datagrams, ServerSocket connections) implements AutoCloseable {
  /** The number of attempts to find an ephemeral port that is free for both protocols. */
  private static final int TRIES_MAX = 100;

  /** Whether a server, such as that of an earlier agent, has the UDP port. */
  static boolean isTaken(InetSocketAddress address) throws IOException {
    try (var _ = new DatagramSocket(address)) {
      return false;
    } catch (BindException taken) {
      return true;
    }
  }

  static DnsSockets open(InetSocketAddress address) throws IOException {
    for (int tried = 1; ; tried++) {
      var datagrams = DatagramChannel.open();
      var connections = new ServerSocket();
      try {
        // A new server shares the port with its predecessor for a moment, so that no query finds it closed.
        datagrams.setOption(StandardSocketOptions.SO_REUSEPORT, address.getPort() != 0);
        connections.setOption(StandardSocketOptions.SO_REUSEPORT, address.getPort() != 0);
        datagrams.bind(address);
        connections.bind(datagrams.getLocalAddress());
        return new DnsSockets(datagrams, connections);
      } catch (IOException taken) {
        datagrams.close();
        connections.close();
        if (address.getPort() != 0 || tried == TRIES_MAX) {
          throw taken;
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    datagrams.close();
    connections.close();
  }
}
