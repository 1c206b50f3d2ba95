package dev.keelson.serving.accept;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections from a socket and serves each on a thread of its own, up to a limit. Further clients wait in the
 * kernel's queue until a connection ends. A worker accepts, and ends when the socket is closed.
 */
public final class Acceptor {
  private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

  /** The pause after a failed accept: the process may be out of file descriptors until connections close. */
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final ServerSocket serverSocket;
  private final Semaphore permits;
  private final Service service;

  /** Serves one client, on the connection's thread. */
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
  public static Service withTimeout(Duration timeout, Service service) {
    return client -> {
      var limit = Workers.SYSTEM.named("connection timeout").firstAfter(timeout).start(() -> closeClient(client));
      try {
        service.serve(client);
      } finally {
        limit.cancel();
      }
    };
  }

  private static Next closeClient(Socket client) {
    try {
      client.close();
    } catch (IOException closed) {
      LOG.debug("Client connection closed: {}", closed.getMessage());
    }
    return Next.done();
  }

  /** Starts accepting on a worker with this name, which must be a constant. */
  public void start(String name) {
    Workers.SYSTEM.named(name).start(this::acceptNext);
  }

  /** Serves until the socket is closed. */
  public void run() throws InterruptedException {
    var worker = Workers.SYSTEM.named("accept").onPlatformThread().start(this::acceptNext);
    try {
      worker.awaitEnd();
    } finally {
      worker.cancel();
    }
    if (!serverSocket.isClosed()) {
      throw new IllegalStateException("the worker that accepts connections has died");
    }
  }

  private Next acceptNext() throws InterruptedException {
    if (serverSocket.isClosed()) {
      return Next.done();
    }
    permits.acquire();
    try {
      var client = serverSocket.accept();
      Threads.start("connection", () -> serve(client));
      return Next.now();
    } catch (IOException failed) {
      permits.release(); // the socket is closed, or a client disconnected before it was accepted
      if (serverSocket.isClosed()) {
        return Next.done();
      }
      LOG.debug("Failed to accept a connection: {}", failed.getMessage());
      return Next.after(PAUSE);
    }
  }

  private void serve(Socket client) {
    try (client) {
      service.serve(client);
    } catch (IOException closed) {
      LOG.debug("Client connection closed: {}", closed.getMessage());
    } finally {
      permits.release();
    }
  }
}
