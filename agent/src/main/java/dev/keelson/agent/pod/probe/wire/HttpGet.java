package dev.keelson.agent.pod.probe.wire;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.pod.probe.wire.Port.BadPort;
import dev.keelson.serving.http.tls.AnyCertificate;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * The {@code httpGet} of a probe or a lifecycle hook: one request on a new connection; any certificate is accepted.
 *
 * <p>It follows redirects, but only to the same host. Java's own client would keep connections and threads for a server
 * that gets a request every ten seconds, and does not allow setting the {@code Host} header.
 *
 * @param target path and query, as they go over the wire
 * @param headers those that were asked for, and those that every request has
 */
public record HttpGet(String scheme, String host, int port, String target, List<Header> headers) {
  private static final int REDIRECTS_MAX = 10;
  private static final String AWAITING = " (Client.Timeout exceeded while awaiting headers)";

  /** Made when the first probe needs it. */
  private static final class Tls {
    private static final SSLSocketFactory ANY = AnyCertificate.context().getSocketFactory();
  }

  public HttpGet {
    headers = List.copyOf(headers);
  }

  /** A field of the request. */
  public record Header(String name, String value) {}

  /**
   * The request of a probe or hook.
   *
   * @param action its {@code httpGet}
   * @param agent the User-Agent, unless the headers contain one
   */
  public static HttpGet of(JsonNode action, JsonNode container, String podAddress, String agent) throws BadPort {
    int port = Port.of(action.path("port"), container);
    var host = action.path("host").asText("");
    return new HttpGet(action.path("scheme").asText("HTTP").toLowerCase(Locale.ROOT),
        host.isEmpty() ? podAddress : host, port, target(action.path("path").asText("")), headers(action, agent));
  }

  private static List<Header> headers(JsonNode action, String agent) {
    var headers = new ArrayList<Header>();
    action.path("httpHeaders").forEach(
        each -> headers.add(new Header(each.path("name").asText(), each.path("value").asText())));
    usual(headers, "User-Agent", agent);
    usual(headers, "Accept", "*/*");
    return headers;
  }

  private static void usual(List<Header> headers, String name, String value) {
    if (headers.stream().noneMatch(each -> each.name().equalsIgnoreCase(name))) {
      headers.add(new Header(name, value));
    }
  }

  /** What no request line may have is written as its bytes. */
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

  /** The answer at the end of all redirects; fails with what Go's client would say. */
  public HttpReply send(Deadline deadline) throws IOException {
    var at = this;
    for (int hops = 0; hops < REDIRECTS_MAX; hops++) {
      var reply = at.sendOnce(deadline);
      var next = at.redirected(reply);
      if (next.isEmpty()) {
        return reply;
      }
      at = next.get();
    }
    throw new IOException("Get \"" + at.target + "\": stopped after " + REDIRECTS_MAX + " redirects");
  }

  private Optional<HttpGet> redirected(HttpReply reply) {
    boolean away = switch (reply.status()) {
      case 301, 302, 303, 307, 308 -> !reply.location().isEmpty();
      default -> false;
    };
    if (!away) {
      return Optional.empty();
    }
    try {
      var to = URI.create(url()).resolve(reply.location());
      return host.equals(bare(to.getHost())) ? Optional.of(at(to)) : Optional.empty();
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  private static String bare(String host) {
    return host == null ? "" : host.replaceAll("[\\[\\]]", "");
  }

  private HttpGet at(URI to) {
    int usual = to.getScheme().equals("https") ? 443 : 80;
    var query = to.getRawQuery() == null ? "" : "?" + to.getRawQuery();
    return new HttpGet(to.getScheme(), host, to.getPort() < 0 ? usual : to.getPort(),
        target(to.getRawPath() + query), headers);
  }

  private String url() {
    return scheme + "://" + Dial.address(host, port) + target;
  }

  private HttpReply sendOnce(Deadline deadline) throws IOException {
    try (var socket = dial(deadline); var wire = secured(socket, deadline)) {
      wire.getOutputStream().write(text().getBytes(StandardCharsets.UTF_8));
      return HttpReply.read(deadline.input(wire));
    } catch (SocketTimeoutException late) {
      throw new IOException("Get \"" + url() + "\": context deadline exceeded" + AWAITING, late);
    } catch (SSLException refused) {
      boolean plain = String.valueOf(refused.getMessage()).contains("unrecognized SSL message");
      throw new IOException("Get \"" + url() + "\": "
          + (plain ? "http: server gave HTTP response to HTTPS client" : "tls: " + refused.getMessage()), refused);
    } catch (IOException failure) {
      throw new IOException("Get \"" + url() + "\": " + failure.getMessage(), failure);
    }
  }

  private Socket dial(Deadline deadline) throws IOException {
    try {
      return Dial.to(host, port, deadline);
    } catch (SocketTimeoutException late) {
      throw new IOException(late.getMessage() + AWAITING, late);
    }
  }

  private Socket secured(Socket socket, Deadline deadline) throws IOException {
    if (!scheme.equals("https")) {
      return socket;
    }
    socket.setSoTimeout(deadline.millis());
    var secured = (SSLSocket) Tls.ANY.createSocket(socket, host, port, true);
    secured.startHandshake();
    return secured;
  }

  private String text() throws IOException {
    var host = headers.stream().filter(each -> each.name().equalsIgnoreCase("Host")).map(Header::value).findFirst();
    var text = new StringBuilder("GET " + target + " HTTP/1.1\r\nHost: "
        + host.orElseGet(() -> Dial.address(this.host, port)) + "\r\n");
    for (var each : headers) {
      check(each);
      if (!each.name().equalsIgnoreCase("Host") && !each.value().isEmpty()) {
        text.append(each.name()).append(": ").append(each.value()).append("\r\n");
      }
    }
    return text.append("Connection: close\r\n\r\n").toString();
  }

  private static void check(Header header) throws IOException {
    if (!header.name().matches("[!#$%&'*+.^_`|~0-9A-Za-z-]+")) {
      throw new IOException("net/http: invalid header field name \"" + header.name() + "\"");
    }
    if (header.value().chars().anyMatch(each -> (each < ' ' && each != '\t') || each == 0x7f)) {
      throw new IOException("net/http: invalid header field value for \"" + header.name() + "\"");
    }
  }
}
