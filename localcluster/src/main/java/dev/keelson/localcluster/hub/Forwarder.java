package dev.keelson.localcluster.hub;

import dev.keelson.serving.owner.Connection;
import dev.keelson.serving.owner.OwnerQueries;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import jdk.net.ExtendedSocketOptions;

/** Forwards loopback ports to the nodes, and remembers for which client it opened each connection. Thread-safe. */
final class Forwarder {
  private static final int CONNECT_TIMEOUT_MILLIS = 2000;
  /** A node that has lost power closes no connection, and the client's own keepalive probes reach only this process. */
  private static final int KEEPALIVE_SECONDS = 5;
  private static final int KEEPALIVE_PROBES = 3;

  /** The client's socket for each connection to a node. */
  private final Map<Connection, Socket> clients = new ConcurrentHashMap<>();

  Relay forward(int port, InetSocketAddress target) throws IOException {
    return Relay.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), client -> {
      try (var server = new Socket()) {
        server.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS)
            .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_SECONDS)
            .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
        server.connect(target, CONNECT_TIMEOUT_MILLIS);
        var onward = new Connection((InetSocketAddress) server.getLocalSocketAddress(), target);
        clients.put(onward, client);
        try {
          Relay.pipe(client, server);
        } finally {
          clients.remove(onward, client);
        }
      }
    });
  }

  /** Checks the original client if this process has forwarded the connection, otherwise the connection itself. */
  boolean checkOrigin(Connection connection, OwnerQueries.Check check) throws IOException {
    var client = clients.get(connection);
    if (client == null) {
      return check.isAdministrator(connection);
    }
    var origin = connectionOf(client);
    // After a TCP reset, another client can reuse the port, so this socket must still be open and be the only match.
    return check.isAdministrator(origin)
        && clients.values().stream().filter(each -> connectionOf(each).equals(origin)).count() == 1
        && !client.isClosed();
  }

  private static Connection connectionOf(Socket client) {
    return new Connection(
        (InetSocketAddress) client.getRemoteSocketAddress(), (InetSocketAddress) client.getLocalSocketAddress());
  }
}
