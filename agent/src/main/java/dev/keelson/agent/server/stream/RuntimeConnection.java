package dev.keelson.agent.server.stream;

import dev.keelson.base.GoDialer;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ClientRequest;
import dev.keelson.serving.http.client.ResponseHead;
import dev.keelson.serving.http.client.Strictness;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** A connection to the runtime's streaming server: one HTTP upgrade request, then bytes in both directions. */
final class RuntimeConnection implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final int ERROR_BYTES_MAX = 64 << 10;

  private final URI url;
  private final ClientConnection connection;

  private RuntimeConnection(URI url, Socket socket) throws IOException {
    this.url = url;
    this.connection = new ClientConnection(socket, socket.getInputStream(), new RuntimeInput(socket));
  }

  static RuntimeConnection open(URI url) throws IOException {
    if (!"http".equals(url.getScheme())) {
      throw new IOException("the container runtime's streaming server is at " + url.getScheme() + "://"
          + url.getAuthority() + ", but only http is supported; disable TLS streaming in the runtime");
    }
    try {
      return new RuntimeConnection(
          url, GoDialer.connect(InetAddress.getByName(url.getHost()), url.getPort(), CONNECT_TIMEOUT));
    } catch (IOException refused) {
      throw new IOException("failed to connect to the container runtime's streaming server at " + url.getAuthority()
          + ": " + refused.getMessage(), refused);
    }
  }

  /** Sends the request and reads the head of the response. */
  ResponseHead sendRequest(String method, List<Header> headers) throws IOException {
    var target = url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
    try {
      return connection.send(
          new ClientRequest(method, target, url.getAuthority(), headers, new byte[0]), Strictness.STRICT);
    } catch (IOException failure) {
      throw new IOException(
          "request to the container runtime's streaming server failed: " + failure.getMessage(), failure);
    }
  }

  /** Returns the body of a response that refuses the upgrade; empty if it has no Content-Length. */
  byte[] errorBody(ResponseHead head) throws IOException {
    return connection.input().readNBytes((int) Math.min(head.contentLength().orElse(0), ERROR_BYTES_MAX));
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
