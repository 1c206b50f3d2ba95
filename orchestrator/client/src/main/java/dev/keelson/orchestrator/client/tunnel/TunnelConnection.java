package dev.keelson.orchestrator.client.tunnel;

import dev.keelson.base.GoDialer;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ClientRequest;
import dev.keelson.serving.http.client.Sockets;
import dev.keelson.serving.http.client.Strictness;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import jdk.net.ExtendedSocketOptions;

/** An upgraded connection to a server: a control connection or a stream. */
final class TunnelConnection implements Closeable {
  private static final int HTTPS_PORT = 443;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

  private final Socket plain;
  private final Socket secure;
  private final InputStream input;

  /** The server has responded without an upgrade. */
  static final class Rejected extends IOException {
    private final int status;

    Rejected(int status) {
      super("HTTP status " + status + (status != 403 && status != 404 ? ""
          : " (the server is of an older release, or the credentials are not those of a registered node)"));
      this.status = status;
    }

    int status() {
      return status;
    }
  }

  private TunnelConnection(Socket plain, Socket secure, InputStream input) {
    this.plain = plain;
    this.secure = secure;
    this.input = input;
  }

  /** Reads the kubeconfig each time, because certificates are renewed and CAs are rotated. */
  static TunnelConnection open(String server, Path kubeconfig, String target) throws IOException {
    var url = URI.create(server);
    if (url.getHost() == null) {
      throw new IOException("the URL has no valid host name");
    }
    var host = url.getHost().replaceAll("[\\[\\]]", "");
    var plain = GoDialer.connect(host, url.getPort() < 0 ? HTTPS_PORT : url.getPort(), CONNECT_TIMEOUT);
    try {
      var config = Kubeconfig.read(kubeconfig);
      var headers = new ArrayList<>(TunnelProtocol.UPGRADE);
      headers.add(new Header("User-Agent", "kubelet"));
      config.token().ifPresent(token -> headers.add(new Header("Authorization", "Bearer " + token)));
      var secure = Sockets.startTls(config.tls(), plain, host, true, RESPONSE_TIMEOUT);
      secure.setSoTimeout((int) RESPONSE_TIMEOUT.toMillis());
      var http = new ClientConnection(secure);
      var head = http.send(
          new ClientRequest("GET", url.getRawPath() + target, url.getRawAuthority(), headers, new byte[0]),
          Strictness.STRICT);
      if (!head.isUpgrade()) {
        throw new Rejected(head.status());
      }
      return new TunnelConnection(plain, secure, http.input());
    } catch (IOException | RuntimeException failed) {
      plain.close();
      throw failed;
    }
  }

  /** Handles control messages until the server closes the connection, or is silent for too long. */
  void serveControl(Duration idleTimeout, Runnable openStream) throws IOException {
    secure.setSoTimeout((int) idleTimeout.toMillis());
    for (int message = input.read(); message >= 0; message = input.read()) {
      if (message == TunnelProtocol.PING) {
        secure.getOutputStream().write(TunnelProtocol.PING);
      } else if (message == TunnelProtocol.OPEN) {
        openStream.run();
      }
    }
  }

  /** Copies bytes to and from the agent's port until the server closes the stream. */
  void forward(InetSocketAddress agent) throws IOException {
    secure.setSoTimeout(0);
    // A stream has no pings, and an idle shell or log must keep its NAT mapping too.
    int seconds = (int) TunnelProtocol.PING_INTERVAL.toSeconds();
    plain.setKeepAlive(true);
    plain.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, seconds);
    plain.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, seconds);
    try (var local = GoDialer.connect(agent.getAddress(), agent.getPort(), CONNECT_TIMEOUT)) {
      Threads.start("tunnel response", () -> copyToServer(local));
      // If the agent has closed first, the rest is discarded: closing now could drop the end of its response.
      var _ = copy(input, local.getOutputStream()) || copy(input, OutputStream.nullOutputStream());
    }
  }

  private void copyToServer(Socket local) {
    try (local) {
      var _ = copy(local.getInputStream(), secure.getOutputStream());
      secure.shutdownOutput();
    } catch (IOException _) {
      // The stream is already closed.
    }
  }

  /** Returns false if either side has failed before the end of the input. */
  private static boolean copy(InputStream from, OutputStream to) {
    try {
      from.transferTo(to);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Bypasses TLS, which would wait for a blocked writer. */
  @Override
  public void close() throws IOException {
    plain.close();
  }
}
