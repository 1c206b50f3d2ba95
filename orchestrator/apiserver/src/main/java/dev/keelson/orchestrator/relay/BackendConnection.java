package dev.keelson.orchestrator.relay;

import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ClientRequest;
import dev.keelson.serving.http.client.ResponseHead;
import dev.keelson.serving.http.client.Strictness;
import dev.keelson.serving.http.tls.TlsFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * A connection to a backend for one request and its response. The request's thread owns it; after a protocol upgrade,
 * one thread reads while another writes.
 */
public final class BackendConnection implements AutoCloseable {
  private final Backend backend;
  private final ClientConnection connection;

  BackendConnection(Backend backend, Socket socket) throws IOException {
    this.backend = backend;
    this.connection = new ClientConnection(socket);
  }

  /**
   * Sends a request and reads the head of the response.
   *
   * @throws dev.keelson.orchestrator.status.Refusal if the path contains spaces or line breaks: HTTP/2 can carry them,
   *     and they could inject a second request with this server's credentials
   */
  ResponseHead send(String method, String target, List<Header> headers, byte[] body) throws IOException {
    ClientRequest request;
    try {
      request = new ClientRequest(method, target, backend.authority(), headers, body);
    } catch (IllegalArgumentException invalid) {
      throw Refusals.badRequest("cannot forward the request: " + invalid.getMessage());
    }
    try {
      return connection.send(request, Strictness.STRICT);
    } catch (SSLException refused) {
      // With TLS 1.3, a client only learns here that its certificate was refused.
      throw new IOException(TlsFailure.text(refused), refused);
    }
  }

  /** Closes this connection after {@code limit}, unless the watchdog is closed first. */
  Watchdog closeAfter(Duration limit) {
    var worker = Workers.SYSTEM.named("watchdog").once(limit, this::close);
    return worker::cancel;
  }

  /** A pending timeout; closing it cancels the timeout. */
  @FunctionalInterface
  interface Watchdog extends AutoCloseable {
    @Override
    void close();
  }

  InputStream body(ResponseHead head) {
    return connection.body(head);
  }

  InputStream input() {
    return connection.input();
  }

  OutputStream output() {
    return connection.output();
  }

  @Override
  public void close() {
    connection.close();
  }
}
