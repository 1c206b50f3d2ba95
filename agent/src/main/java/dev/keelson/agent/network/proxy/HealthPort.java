package dev.keelson.agent.network.proxy;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.serving.accept.Acceptor;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A minimal HTTP server for health checks, which closes the connection after each response. If the port is in use, it
 * retries on a worker until the port is free. This object's lock guards the socket; all methods are for any thread.
 */
public final class HealthPort implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthPort.class);

  /** Health checks are small and quick; requests beyond these limits are dropped. */
  private static final int HEAD_CHARACTERS_MAX = 8_192;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int CLIENTS_MAX = 100;

  /** The delay between attempts to bind a port that is in use. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  private final InetSocketAddress address;
  private final Function<String, Response> handler;
  private final Worker opener = Workers.SYSTEM.named("health port opener").firstAfter(RETRY_DELAY).build(this::retry);
  private Optional<ServerSocket> connections = Optional.empty();
  private boolean closed;

  /**
   * An HTTP response in kube-proxy's format.
   *
   * @param status such as {@code 200 OK}
   * @param headers the header lines, each ending with CRLF
   */
  public record Response(String status, String headers, String body) {
    static Response json(boolean healthy, String headers, String body) {
      return new Response(healthy ? "200 OK" : "503 Service Unavailable",
          "Content-Type: application/json\r\nX-Content-Type-Options: nosniff\r\n" + headers, body);
    }

    public static Response text(String status, String body) {
      return new Response(status, "Content-Type: text/plain; charset=utf-8\r\nX-Content-Type-Options: nosniff\r\n",
          body);
    }

    byte[] bytes() {
      return "HTTP/1.1 %s\r\n%sContent-Length: %d\r\nConnection: close\r\n\r\n%s".formatted(
          status, headers, body.getBytes(StandardCharsets.UTF_8).length, body).getBytes(StandardCharsets.UTF_8);
    }
  }

  private HealthPort(InetSocketAddress address, Function<String, Response> handler) {
    this.address = address;
    this.handler = handler;
  }

  /** Starts listening, or retries in the background if the port is in use. {@code handler} responds to each path. */
  public static HealthPort open(InetSocketAddress address, Function<String, Response> handler) {
    var port = new HealthPort(address, handler);
    try {
      port.listen();
    } catch (IOException taken) {
      LOG.warn("Failed to listen for health checks on {}; will retry until the port is free: {}", address,
          taken.getMessage());
      port.opener.start();
    }
    return port;
  }

  private synchronized void listen() throws IOException {
    if (!closed) {
      var opened = new ServerSocket(address.getPort(), 0, address.getAddress());
      connections = Optional.of(opened);
      new Acceptor(opened, CLIENTS_MAX, Acceptor.withTimeout(TIMEOUT, this::serve))
          .start("health port");
    }
  }

  private Next retry() {
    try {
      listen();
      return Next.done();
    } catch (IOException inUse) {
      LOG.debug("Still cannot listen on {}: {}", address, inUse.getMessage());
      return Next.after(RETRY_DELAY);
    }
  }

  synchronized int port() {
    return connections.map(ServerSocket::getLocalPort).orElse(address.getPort());
  }

  private void serve(Socket client) throws IOException {
    var input = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII), 1_024);
    var head = new StringBuilder();
    for (int next = input.read(); next >= 0 && head.length() < HEAD_CHARACTERS_MAX; next = input.read()) {
      if (next != '\r') {
        head.append((char) next);
      }
      if (next == '\n' && head.toString().endsWith("\n\n")) {
        var request = head.toString().split("[ ?\n]", 3);
        client.getOutputStream().write(handler.apply(request[1]).bytes());
        return;
      }
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    opener.cancel();
    try {
      if (connections.isPresent()) {
        connections.get().close();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
