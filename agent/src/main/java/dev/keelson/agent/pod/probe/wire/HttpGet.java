package dev.keelson.agent.pod.probe.wire;

import dev.keelson.agent.pod.probe.wire.Port.BadPort;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.HTTPGetAction;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ClientRequest;
import dev.keelson.serving.http.client.DialException;
import dev.keelson.serving.http.client.MalformedResponseException;
import dev.keelson.serving.http.client.Sockets;
import dev.keelson.serving.http.client.Strictness;
import dev.keelson.serving.http.tls.TrustAllCertificates;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * The {@code httpGet} of a probe or a lifecycle hook: one request on a new connection; any certificate is accepted.
 *
 * <p>It follows redirects, but only to the same host.
 *
 * @param target path and query, as they go over the wire
 * @param headers the configured headers and the default ones
 */
public record HttpGet(String scheme, String host, int port, String target, List<Field> headers) {
  private static final int REDIRECTS_MAX = 10;
  private static final String TIMEOUT_SUFFIX = " (Client.Timeout exceeded while awaiting headers)";

  /** Created when the first HTTPS probe needs it. */
  private static final class Tls {
    private static final SSLContext TRUST_ALL = TrustAllCertificates.context();
  }

  public HttpGet {
    headers = List.copyOf(headers);
  }

  /** A header as the pod specifies it; validated when the request is sent. */
  public record Field(String name, String value) {}

  /** Builds the request of a probe or hook. {@code agent} is the User-Agent, unless the headers contain one. */
  public static HttpGet of(HTTPGetAction action, Container container, String podAddress, String agent) throws BadPort {
    int port = Port.of(action.port(), container);
    var host = action.host();
    return new HttpGet((action.hasScheme() ? action.schemeText() : "HTTP").toLowerCase(Locale.ROOT),
        host.isEmpty() ? podAddress : host, port, target(action.path()), headers(action, agent));
  }

  private static List<Field> headers(HTTPGetAction action, String agent) {
    var headers = new ArrayList<Field>();
    action.httpHeaders().forEach(each -> headers.add(new Field(each.name(), each.value())));
    addDefault(headers, "User-Agent", agent);
    addDefault(headers, "Accept", "*/*");
    return headers;
  }

  private static void addDefault(List<Field> headers, String name, String value) {
    if (headers.stream().noneMatch(each -> each.name().equalsIgnoreCase(name))) {
      headers.add(new Field(name, value));
    }
  }

  /** Percent-encodes the bytes that a request line must not contain. */
  private static String target(String path) {
    var target = new StringBuilder(path.startsWith("/") ? "" : "/");
    for (byte each : path.getBytes(StandardCharsets.UTF_8)) {
      if (each > ' ' && each < 0x7f) {
        target.append((char) each);
      } else {
        target.append("%%%02X".formatted(each));
      }
    }
    return target.toString();
  }

  /** Returns the response after all redirects; fails with the messages of Go's client. */
  public HttpReply send(Deadline deadline) throws IOException {
    var current = this;
    for (int hops = 0; hops < REDIRECTS_MAX; hops++) {
      var reply = current.sendOnce(deadline);
      var next = current.redirected(reply);
      if (next.isEmpty()) {
        return reply;
      }
      current = next.get();
    }
    throw new IOException("Get \"" + current.target + "\": stopped after " + REDIRECTS_MAX + " redirects");
  }

  private Optional<HttpGet> redirected(HttpReply reply) {
    boolean isRedirect = switch (reply.status()) {
      case 301, 302, 303, 307, 308 -> !reply.location().isEmpty();
      default -> false;
    };
    if (!isRedirect) {
      return Optional.empty();
    }
    try {
      var to = URI.create(url()).resolve(reply.location());
      return host.equals(withoutBrackets(to.getHost())) ? Optional.of(withUrl(to)) : Optional.empty();
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  private static String withoutBrackets(String host) {
    return host == null ? "" : host.replaceAll("[\\[\\]]", "");
  }

  private HttpGet withUrl(URI to) {
    int defaultPort = to.getScheme().equals("https") ? 443 : 80;
    var query = to.getRawQuery() == null ? "" : "?" + to.getRawQuery();
    return new HttpGet(to.getScheme(), host, to.getPort() < 0 ? defaultPort : to.getPort(),
        target(to.getRawPath() + query), headers);
  }

  private String url() {
    return scheme + "://" + Sockets.authority(host, port) + target;
  }

  private HttpReply sendOnce(Deadline deadline) throws IOException {
    try (var plain = Dial.to(host, port, deadline); var connection = open(plain, deadline)) {
      return HttpReply.read(connection, connection.send(request(), Strictness.LENIENT));
    } catch (IOException failure) {
      throw new IOException("Get \"" + url() + "\": " + message(failure), failure);
    }
  }

  private static String message(IOException failure) {
    return switch (failure) {
      case DialException dial -> dial.getMessage() + (dial.isTimeout() ? TIMEOUT_SUFFIX : "");
      case SocketTimeoutException _ -> "context deadline exceeded" + TIMEOUT_SUFFIX;
      case SSLException refused -> String.valueOf(refused.getMessage()).contains("unrecognized SSL message")
          ? "http: server gave HTTP response to HTTPS client" : "tls: " + refused.getMessage();
      case EOFException _ -> "EOF";
      case MalformedResponseException malformed ->
          "net/http: HTTP/1.x transport connection broken: malformed HTTP response \"" + malformed.line() + "\"";
      default -> String.valueOf(failure.getMessage());
    };
  }

  private ClientConnection open(Socket plain, Deadline deadline) throws IOException {
    var socket = scheme.equals("https")
        ? Sockets.startTls(Tls.TRUST_ALL, plain, host, false, Duration.ofMillis(deadline.millis())) : plain;
    return new ClientConnection(socket, deadline.input(socket), socket.getOutputStream());
  }

  private ClientRequest request() throws IOException {
    var sent = new ArrayList<Header>();
    for (var field : headers) {
      var header = validated(field);
      if (!header.name().equalsIgnoreCase("Host") && !header.value().isEmpty()) {
        sent.add(header);
      }
    }
    sent.add(new Header("Connection", "close"));
    var hostHeader = headers.stream().filter(each -> each.name().equalsIgnoreCase("Host")).map(Field::value)
        .findFirst().orElseGet(() -> Sockets.authority(host, port));
    return new ClientRequest("GET", target, hostHeader, sent, new byte[0]);
  }

  private static Header validated(Field field) throws IOException {
    try {
      return new Header(field.name(), field.value());
    } catch (IllegalArgumentException invalid) {
      throw new IOException("net/http: invalid header field "
          + (Header.isValidName(field.name()) ? "value for" : "name") + " \"" + field.name() + "\"", invalid);
    }
  }
}
