package dev.keelson.raft.ratis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Forwards connections from a loopback port of its own to another one, while a condition holds. */
final class Relay implements AutoCloseable {
  private final ServerSocket listener;
  private final int target;
  private final BooleanSupplier up;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  Relay(int target, BooleanSupplier up) {
    this.target = target;
    this.up = up;
    try {
      listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    Thread.startVirtualThread(this::accept);
  }

  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  /** Drops all connections, and what they have not delivered. */
  void disconnect() throws IOException {
    for (Socket socket : Set.copyOf(sockets)) {
      socket.close();
      sockets.remove(socket);
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    disconnect();
  }

  private void accept() {
    try (Socket client = listener.accept(); Socket server = new Socket()) {
      sockets.add(client);
      Thread.startVirtualThread(this::accept);
      server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
      Thread.startVirtualThread(() -> copy(server, client));
      copy(client, server);
    } catch (IOException _) {
      // This relay is closed, or the target is down.
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[8_192];
    try (from; to) {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int bytes = in.read(buffer); bytes >= 0 && up.getAsBoolean(); bytes = in.read(buffer)) {
        to.getOutputStream().write(buffer, 0, bytes);
      }
    } catch (IOException _) {
      // One end has closed the connection, and now the other one sees that.
    }
  }
}
