package dev.keelson.orchestrator.webhook;

import dev.keelson.serving.http.client.ClientConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Keeps connections to webhooks open for a short time, so that the next call needs no TLS handshake. Thread-safe. */
final class IdleConnections {
  static final int CONNECTIONS_MAX = 64;

  /**
   * The server at the other end of a connection, and how its certificate was verified.
   *
   * @param serviceName empty if the webhook has a URL
   */
  record Peer(String host, int port, Optional<String> serviceName, String caBundle) {}

  /** Compared by identity, so that a timer does not close a connection that has been used again since. */
  private static final class Entry {
    final Peer peer;
    final ClientConnection connection;

    Entry(Peer peer, ClientConnection connection) {
      this.peer = peer;
      this.connection = connection;
    }
  }

  private final Executor afterIdleTime;
  private final List<Entry> entries = new ArrayList<>();

  /** {@code afterIdleTime} must delay each task for as long as a connection may be idle. */
  IdleConnections(Executor afterIdleTime) {
    this.afterIdleTime = afterIdleTime;
  }

  /** Removes and returns the connection that was used last, so that spare ones expire. */
  synchronized Optional<ClientConnection> take(Peer peer) {
    var found = entries.reversed().stream().filter(entry -> entry.peer.equals(peer)).findFirst();
    found.ifPresent(entries::remove);
    return found.map(entry -> entry.connection);
  }

  /** Closes the connection at once if there is no room for it. */
  void keep(Peer peer, ClientConnection connection) {
    var entry = new Entry(peer, connection);
    if (!add(entry)) {
      connection.close();
      return;
    }
    afterIdleTime.execute(() -> {
      if (remove(entry)) {
        connection.close();
      }
    });
  }

  private synchronized boolean add(Entry entry) {
    return entries.size() < CONNECTIONS_MAX && entries.add(entry);
  }

  private synchronized boolean remove(Entry entry) {
    return entries.remove(entry);
  }
}
