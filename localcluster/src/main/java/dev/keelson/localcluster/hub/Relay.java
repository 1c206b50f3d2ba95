package dev.keelson.localcluster.hub;

import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * Accepts connections, and copies bytes between pairs of sockets, with a virtual thread for each direction. The
 * accepting thread is not a worker, because it must keep the forwarder's process alive.
 */
final class Relay implements AutoCloseable {
  /** Limits the buffers to 32 MiB. Further connections wait in the kernel's backlog. */
  private static final int CONNECTIONS_MAX = 1024;
  private static final int BUFFER_BYTES = 16 << 10;
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(100);

  /** Serves one connection, which is closed afterwards. */
  interface Handler {
    void serve(Socket client) throws IOException;
  }

  private final ServerSocket listener;
  private final Semaphore permits = new Semaphore(CONNECTIONS_MAX);

  private Relay(ServerSocket listener) {
    this.listener = listener;
  }

  static Relay listen(InetSocketAddress address, Handler handler) throws IOException {
    var listener = new ServerSocket();
    try {
      listener.bind(address, CONNECTIONS_MAX);
    } catch (IOException taken) {
      listener.close();
      throw new IOException("cannot listen on " + address.getHostString() + ":" + address.getPort() + ": "
          + taken.getMessage(), taken);
    }
    var relay = new Relay(listener);
    Thread.ofPlatform().name("accept-" + relay.port()).start(() -> relay.accept(handler));
    return relay;
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept(Handler handler) {
    while (!listener.isClosed()) {
      permits.acquireUninterruptibly();
      try {
        var client = listener.accept();
        Threads.start("relay", () -> serve(client, handler));
      } catch (IOException _) {
        permits.release();
        LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos()); // out of file descriptors, or closed
      }
    }
  }

  private void serve(Socket client, Handler handler) {
    try (client) {
      handler.serve(client);
    } catch (IOException _) {
      // The client sees its connection closed, as if it had connected directly.
    } finally {
      permits.release();
    }
  }

  /** Returns when both directions have ended. A side that only stops sending still gets the other's bytes. */
  static void pipe(Socket client, Socket server) {
    var back = Threads.start("relay-back", () -> copy(server, client));
    copy(client, server);
    try {
      back.join();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static void copy(Socket from, Socket to) {
    var buffer = new byte[BUFFER_BYTES];
    try {
      to.setTcpNoDelay(true);
      from.setKeepAlive(true);
      var in = from.getInputStream();
      var out = to.getOutputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        out.write(buffer, 0, count);
      }
      to.shutdownOutput();
    } catch (IOException broken) {
      try (from; to) {
        // Closing both ends the other direction.
      } catch (IOException _) {
        // Both connections are already broken.
      }
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
