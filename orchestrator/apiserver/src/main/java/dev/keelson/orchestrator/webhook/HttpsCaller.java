package dev.keelson.orchestrator.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.GoDialer;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.types.admissionregistration.v1.WebhookClientConfig;
import dev.keelson.orchestrator.webhook.IdleConnections.Peer;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ClientRequest;
import dev.keelson.serving.http.client.DialException;
import dev.keelson.serving.http.client.ResponseHead;
import dev.keelson.serving.http.client.Sockets;
import dev.keelson.serving.http.client.Strictness;
import dev.keelson.serving.http.tls.TlsFailure;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * Calls webhooks over HTTPS: at their URL, or at an endpoint of their service. The server's certificate is verified
 * with the configured caBundle, or with the system's CAs. Thread-safe; each call runs on a thread of its own.
 */
public final class HttpsCaller implements WebhookCaller {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int CONTEXTS_MAX = 100;
  private static final int HTTPS_PORT = 443;

  /** A response contains a patch, or a whole list of converted objects. */
  private static final int RESPONSE_BYTES_MAX = 64 << 20;

  /** Short, because a call on a connection that a firewall has forgotten would wait for its whole timeout. */
  private static final Duration IDLE_TIME = Duration.ofSeconds(10);
  /** Closes the idle connections of all callers, also after their server has stopped. */
  private static final Worker IDLE_TIMERS = Workers.SYSTEM.named("idle-webhook-connections").start(Next::idle);

  private static final List<Header> HEADERS = List.of(new Header("Content-Type", "application/json"),
      new Header("Accept", "application/json"), new Header("User-Agent", "kube-apiserver-admission"));

  private final Lookup lookup;
  private final RandomGenerator random;
  private final Map<String, SSLContext> contexts = new ConcurrentHashMap<>();
  private final IdleConnections idle = new IdleConnections(task -> IDLE_TIMERS.after(IDLE_TIME, task::run));

  /** {@code random} chooses among the endpoints of a service. */
  public HttpsCaller(Lookup lookup, RandomGenerator random) {
    this.random = random;
    this.lookup = lookup;
  }

  @Override
  public JsonNode call(WebhookClientConfig client, JsonNode review, Duration timeout) throws CallFailed {
    var service = client.service();
    var query = "?timeout=" + timeout.toSeconds() + "s";
    var displayUrl = (service.isPresent() ? ServiceAddress.displayUrl(service) : client.url().orElse("")) + query;
    var errorPrefix = "failed to call webhook: Post \"" + displayUrl + "\": ";
    try {
      return Deadline.within(timeout, () -> {
        var urls = service.isPresent()
            ? ServiceAddress.endpointUrls(service, lookup, random) : List.of(client.url().orElse(""));
        return postToAny(urls.stream().map(url -> url + query).iterator(), client, review, timeout);
      });
    } catch (TimeoutException | SocketTimeoutException timedOut) {
      throw new CallFailed(errorPrefix + "context deadline exceeded");
    } catch (SSLException refused) {
      throw new CallFailed(errorPrefix + TlsFailure.text(refused));
    } catch (DialException dialFailure) {
      throw new CallFailed(errorPrefix + (dialFailure.isTimeout() ? "context deadline exceeded"
          : dialFailure.getMessage()));
    } catch (IOException | GeneralSecurityException | IllegalArgumentException broken) {
      throw new CallFailed(errorPrefix + broken.getMessage());
    }
  }

  private JsonNode postToAny(Iterator<String> urls, WebhookClientConfig client, JsonNode review, Duration timeout)
      throws IOException, GeneralSecurityException, CallFailed {
    while (true) {
      try {
        return post(URI.create(urls.next()), client, review, timeout);
      } catch (DialException failure) {
        // Nothing was sent, so the next endpoint can be tried: a pod stays listed for a moment after it has exited.
        boolean unreachable =
            failure.getCause() instanceof ConnectException || failure.getCause() instanceof NoRouteToHostException;
        if (!unreachable || !urls.hasNext()) {
          throw failure;
        }
      }
    }
  }

  private JsonNode post(URI uri, WebhookClientConfig client, JsonNode review, Duration timeout)
      throws IOException, GeneralSecurityException, CallFailed {
    // Unlike URI, URL also finds a host that contains an underscore.
    var url = uri.toURL();
    var host = url.getHost().replaceAll("[\\[\\]]", "");
    int port = url.getPort() < 0 ? HTTPS_PORT : url.getPort();
    var request = new ClientRequest("POST", (url.getPath().isEmpty() ? "/" : "") + url.getFile(),
        port == HTTPS_PORT ? url.getHost() : Sockets.authority(host, port), HEADERS, JSON.writeValueAsBytes(review));
    var service = client.service();
    var peer = new Peer(host, port, service.isPresent() ? Optional.of(ServiceAddress.host(service)) : Optional.empty(),
        client.caBundleText());
    var pooled = idle.take(peer);
    if (pooled.isPresent()) {
      var head = sendUnlessClosed(pooled.get(), request);
      if (head.isPresent()) {
        return receive(peer, pooled.get(), head.get());
      }
    }
    var connection = open(peer, timeout);
    return receive(peer, connection, send(connection, request));
  }

  /**
   * Returns empty if the server has closed the connection. It may have read the review, but webhooks get repeated
   * reviews anyway: a write that meets a conflict is admitted again.
   */
  private static Optional<ResponseHead> sendUnlessClosed(ClientConnection connection, ClientRequest request)
      throws IOException {
    try {
      return Optional.of(send(connection, request));
    } catch (EOFException | SocketException | SSLException closed) {
      if (Thread.currentThread().isInterrupted()) {
        throw closed; // the deadline has passed
      }
      return Optional.empty();
    }
  }

  private static ResponseHead send(ClientConnection connection, ClientRequest request) throws IOException {
    try {
      return connection.send(request, Strictness.LENIENT);
    } catch (IOException failure) {
      connection.close();
      throw failure;
    }
  }

  private ClientConnection open(Peer peer, Duration timeout) throws IOException, GeneralSecurityException {
    var tls = context(peer.caBundle());
    var socket = Sockets.startTls(
        tls, connect(peer.host(), peer.port(), timeout), peer.host(), peer.serviceName().isEmpty(), timeout);
    try {
      if (peer.serviceName().isPresent()) {
        verifyName(socket, peer.serviceName().get(), peer.host());
      }
      return new ClientConnection(socket);
    } catch (IOException | CertificateException failure) {
      socket.close();
      throw failure;
    }
  }

  static Socket connect(String host, int port, Duration timeout) throws DialException {
    try {
      return GoDialer.connect(host, port, timeout);
    } catch (IOException failure) {
      throw new DialException(host, port, failure);
    }
  }

  /** An endpoint is called by its address, but its certificate is usually issued for the name of the service. */
  private static void verifyName(SSLSocket socket, String serviceName, String host)
      throws IOException, CertificateException {
    var certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
    if (!TlsFailure.matchesHost(certificate, serviceName) && !TlsFailure.matchesHost(certificate, host)) {
      throw new CertificateException(TlsFailure.ofCertificate(new CertificateException(), certificate, serviceName));
    }
  }

  private SSLContext context(String caBundle) throws IOException, GeneralSecurityException {
    if (caBundle.isEmpty()) {
      return SSLContext.getDefault();
    }
    if (contexts.size() >= CONTEXTS_MAX) {
      contexts.clear();
    }
    var context = contexts.get(caBundle);
    if (context == null) {
      context = CaBundle.sslContext(caBundle);
      contexts.put(caBundle, context);
    }
    return context;
  }

  private JsonNode receive(Peer peer, ClientConnection connection, ResponseHead head) throws IOException, CallFailed {
    boolean isReusable = false;
    try {
      var review = read(connection, head);
      isReusable = connection.finish(head);
      return review;
    } finally {
      if (isReusable) {
        idle.keep(peer, connection);
      } else {
        connection.close();
      }
    }
  }

  private static JsonNode read(ClientConnection connection, ResponseHead head) throws IOException, CallFailed {
    if (head.status() != 200) {
      throw new CallFailed("failed to call webhook: the server responded with status " + head.status()
          + (head.status() == 400 || head.status() == 422 ? ": the server rejected our request" : ""));
    }
    var body = connection.body(head).readNBytes(RESPONSE_BYTES_MAX + 1);
    if (body.length > RESPONSE_BYTES_MAX) {
      throw new CallFailed("failed to call webhook: the response is larger than " + RESPONSE_BYTES_MAX + " bytes");
    }
    return JSON.readTree(body);
  }
}
