package dev.keelson.orchestrator.operations.backup.s3;

import com.github.davidmoten.aws.lw.client.HttpClient;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import dev.keelson.base.GoDialer;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ClientRequest;
import dev.keelson.serving.http.client.Sockets;
import dev.keelson.serving.http.client.Strictness;
import dev.keelson.serving.http.tls.KeyStores;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URL;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Replaces the S3 library's transport, which follows redirects, accepts no custom CA, and has no write timeout. */
final class S3Transport implements HttpClient {
  /** The largest body of a request or response. */
  static final int PART_BYTES = 8 << 20;

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
  /** Enough for a part at 250 kbit/s. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(5);
  private static final int NO_CONTENT = 204;

  private final SSLContext tls;

  /** Without authorities, it trusts those of this machine. */
  S3Transport(List<X509Certificate> authorities) throws IOException {
    try {
      tls = SSLContext.getInstance("TLS");
      tls.init(null, authorities.isEmpty() ? null : new TrustManager[] {KeyStores.trusting(authorities)}, null);
    } catch (GeneralSecurityException unusable) {
      throw new IOException("cannot use the CA certificates for S3: " + unusable.getMessage(), unusable);
    }
  }

  @Override
  public ResponseInputStream request(URL url, String method, Map<String, String> headers, byte @Nullable [] body,
      int connectMillis, int readMillis) throws IOException {
    var host = url.getHost().replaceAll("[\\[\\]]", "");
    var plain = GoDialer.connect(host, url.getPort() < 0 ? url.getDefaultPort() : url.getPort(), CONNECT_TIMEOUT);
    var deadline = new CompletableFuture<Void>().orTimeout(REQUEST_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    var _ = deadline.whenComplete((_, _) -> close(plain));
    try {
      var connection = new ClientConnection(
          url.getProtocol().equals("https") ? Sockets.startTls(tls, plain, host, true, CONNECT_TIMEOUT) : plain);
      var head = connection.send(request(url, method, headers, body == null ? new byte[0] : body), Strictness.LENIENT);
      var in = head.status() == NO_CONTENT || method.equals("HEAD") ? InputStream.nullInputStream()
          : connection.body(head);
      byte[] content = in.readNBytes(PART_BYTES + 1);
      if (content.length > PART_BYTES) {
        throw new IOException("its response is larger than requested");
      }
      return new ResponseInputStream(() -> { }, head.status(), Map.of("etag", List.of(head.first("etag")),
          "content-range", List.of(head.first("content-range")),
          "content-length", List.of(Integer.toString(content.length))), new ByteArrayInputStream(content));
    } catch (IOException failed) {
      throw deadline.isDone() ? new IOException("no response within " + REQUEST_TIMEOUT.toMinutes() + " minutes",
          failed) : failed;
    } finally {
      deadline.complete(null);
    }
  }

  private static ClientRequest request(URL url, String method, Map<String, String> signed, byte[] body) {
    var headers = new ArrayList<>(Header.fromMap(signed));
    // The request adds these itself, but no length of zero.
    headers.removeIf(header -> header.name().matches("(?i)host|content-length"));
    if (body.length == 0 && (method.equals("POST") || method.equals("PUT"))) {
      headers.add(new Header("Content-Length", "0"));
    }
    headers.add(new Header("Connection", "close"));
    return new ClientRequest(method, url.getFile(), url.getAuthority(), headers, body);
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException ignored) {
      // The connection is already lost.
    }
  }
}
