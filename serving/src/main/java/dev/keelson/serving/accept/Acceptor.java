package dev.keelson.serving.accept;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections from a socket and serves each on a thread of its own, up to a limit. Further clients wait in the
 * kernel's queue until a connection ends. It stops when the socket is closed.
 */
public final class Acceptor {
  private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

  /** The pause after a failed accept: the process may be out of file descriptors until connections close. */
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final ServerSocket serverSocket;
  private final Semaphore permits;
  private final Service service;

  /** What is done for a client. */
  @FunctionalInterface
  public interface Service {
    /** The connection is closed afterwards. */
    void serve(Socket client) throws IOException;
  }

  public Acceptor(ServerSocket serverSocket, int connectionsMax, Service service) {
    this.serverSocket = serverSocket;
    this.permits = new Semaphore(connectionsMax);
    this.service = service;
  }

  /** Limits the total time of a connection. With only read timeouts, a slow client could hold a slot for hours. */
  public static Service within(Duration timeMax, Service service) {
    return client -> {
      var limit = Thread.ofVirtual().name("connection timeout").start(() -> end(client, timeMax));
      try {
        service.serve(client);
      } finally {
        limit.interrupt();
      }
    };
  }

  private static void end(Socket client, Duration timeMax) {
    try {
      Thread.sleep(timeMax);
      client.close();
    } catch (InterruptedException served) {
      Thread.currentThread().interrupt();
    } catch (IOException gone) {
      LOG.debug("Client connection closed: {}", gone.getMessage());
    }
  }

  /** Begins, on a thread of this name. */
  public void start(String name) {
    Thread.ofVirtual().name(name).start(() -> {
      try {
        run();
      } catch (InterruptedException ending) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** Serves until the socket is closed. */
  public void run() throws InterruptedException {
    while (!serverSocket.isClosed()) {
      permits.acquire();
      try {
        var client = serverSocket.accept();
        Thread.ofVirtual().name("connection").start(() -> serve(client));
      } catch (IOException failed) {
        permits.release(); // the socket is closed, or one client was gone before it was taken
        if (!serverSocket.isClosed()) {
          LOG.debug("Failed to accept a connection: {}", failed.getMessage());
          Thread.sleep(PAUSE);
        }
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
      service.serve(client);
    } catch (IOException gone) {
      LOG.debug("Client connection closed: {}", gone.getMessage());
    } finally {
      permits.release();
    }
  }
}
