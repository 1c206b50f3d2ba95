package dev.keelson.orchestrator.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ClientRequest;
import dev.keelson.serving.http.client.ResponseHead;
import dev.keelson.serving.http.client.Sockets;
import dev.keelson.serving.http.client.Strictness;
import dev.keelson.serving.http.tls.TlsFailure;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * A URL that the administrator has configured, such as that of a webhook or an identity provider. Each request has a
 * connection of its own. Thread-safe; calls block.
 *
 * @param url with the scheme http or https
 * @param token a bearer token for the server
 */
public record HttpEndpoint(String url, SSLContext tls, Optional<String> token) {
  /** Reviews and key sets have a few kilobytes. */
  static final int RESPONSE_BYTES_MAX = 1 << 20;

  /** A complete response, with any status. */
  public record Response(ResponseHead head, String body) {
    public int status() {
      return head.status();
    }

    public boolean isSuccess() {
      return status() / 100 == 2;
    }
  }

  /**
   * Reads the kubeconfig file of a webhook.
   *
   * @throws IOException that names the file and what is wrong in it
   */
  public static HttpEndpoint read(Path kubeconfig) throws IOException {
    var config = Kubeconfig.readWebhook(kubeconfig);
    return new HttpEndpoint(config.server(), config.tls(), config.token());
  }

  /** Sends a GET. Fails like {@link #post}. */
  public Response get(Duration timeout) throws IOException {
    return send("GET", List.of(), new byte[0], timeout);
  }

  /**
   * Posts JSON, without retries.
   *
   * @throws IOException that says why there is no response, without the URL
   */
  public Response post(byte[] json, Duration timeout) throws IOException {
    return send("POST", List.of(new Header("Content-Type", "application/json")), json, timeout);
  }

  /** Like {@link #post}, for a URL-encoded form. */
  public Response postForm(String form, List<Header> extraHeaders, Duration timeout) throws IOException {
    var headers = new ArrayList<>(extraHeaders);
    headers.add(new Header("Content-Type", "application/x-www-form-urlencoded"));
    return send("POST", headers, form.getBytes(UTF_8), timeout);
  }

  private Response send(String method, List<Header> extraHeaders, byte[] body, Duration timeout) throws IOException {
    try {
      return Deadline.within(timeout, () -> exchange(method, extraHeaders, body, timeout));
    } catch (TimeoutException | SocketTimeoutException timedOut) {
      throw new IOException("context deadline exceeded", timedOut);
    } catch (SSLException refused) {
      throw new IOException(TlsFailure.text(refused), refused);
    } catch (GeneralSecurityException | CallFailed | IllegalArgumentException broken) {
      throw new IOException(broken.getMessage(), broken);
    }
  }

  private Response exchange(String method, List<Header> extraHeaders, byte[] body, Duration timeout)
      throws IOException {
    // Unlike URI, URL also finds a host that contains an underscore.
    var target = URI.create(url).toURL();
    var host = target.getHost().replaceAll("[\\[\\]]", "");
    var request = new ClientRequest(method, (target.getPath().isEmpty() ? "/" : "") + target.getFile(),
        target.getPort() < 0 ? target.getHost() : Sockets.authority(host, target.getPort()), headers(extraHeaders),
        body);
    try (var plain = HttpsCaller.connect(host, target.getPort() < 0 ? target.getDefaultPort() : target.getPort(),
            timeout);
        var connection = new ClientConnection(
            target.getProtocol().equals("http") ? plain : Sockets.startTls(tls, plain, host, true, timeout))) {
      var head = connection.send(request, Strictness.LENIENT);
      var content = connection.body(head).readNBytes(RESPONSE_BYTES_MAX + 1);
      if (content.length > RESPONSE_BYTES_MAX) {
        throw new IOException("the response is larger than " + (RESPONSE_BYTES_MAX >> 20) + " MiB");
      }
      return new Response(head, new String(content, UTF_8));
    }
  }

  private List<Header> headers(List<Header> extraHeaders) {
    var headers = new ArrayList<>(List.of(new Header("Accept", "application/json, */*"),
        new Header("User-Agent", "kube-apiserver"), new Header("Connection", "close")));
    headers.addAll(extraHeaders);
    token.ifPresent(bearer -> headers.add(new Header("Authorization", "Bearer " + bearer)));
    return headers;
  }

  /** Omits the token and the query, which may be secret. */
  @Override
  public String toString() {
    return url.replaceFirst("\\?.*", "");
  }
}
