package dev.keelson.orchestrator.relay;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.authn.BearerToken;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.WebSocketResponse;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.BlockingResponseStream;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.Tunnel;
import dev.keelson.serving.http.client.DialException;
import dev.keelson.serving.http.client.ResponseHead;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Forwards requests to backends, and blocks the request's thread until the response is complete. Thread-safe. */
public final class Relay {
  private static final int BUFFER_BYTES = 32 << 10;
  private static final int ERROR_BYTES_MAX = 64 << 10;
  private static final int RESPONSE_BYTES_MAX = 16 << 20;

  /**
   * Request headers that are not forwarded: hop-by-hop headers (RFC 9110, 7.6.1), those that this server has already
   * handled, and credentials.
   */
  private static final Set<String> DROPPED = Set.of("connection", "keep-alive", "proxy-connection", "te", "trailer",
      "transfer-encoding", "upgrade", "host", "content-length", "expect", "authorization",
      "impersonate-user", "impersonate-group", "impersonate-uid", BearerToken.PROTOCOLS);

  /** Response headers that this server sets itself. */
  private static final Set<String> OWN_HEADERS = Set.of("connection", "keep-alive", "proxy-connection", "trailer",
      "transfer-encoding", "upgrade", "content-length", "content-type", "date", "audit-id", "cache-control",
      "x-kubernetes-pf-flowschema-uid", "x-kubernetes-pf-prioritylevel-uid");

  private final Connector dialer;
  private final boolean sandboxed;
  private final Function<User, List<Header>> identityHeaders;
  private final Predicate<String> reserved;

  public Relay(Connector dialer, boolean sandboxed) {
    this(dialer, sandboxed, _ -> List.of(), _ -> false);
  }

  /**
   * Creates a relay that passes the caller's identity to backends.
   *
   * @param sandboxed whether browsers must run a backend's pages in an origin of their own, not in the console's
   * @param identityHeaders returns the headers that identify the caller
   * @param reserved matches the names of such headers, which are dropped if a client sends them
   */
  public Relay(
      Connector dialer, boolean sandboxed, Function<User, List<Header>> identityHeaders, Predicate<String> reserved) {
    this.dialer = dialer;
    this.sandboxed = sandboxed;
    this.identityHeaders = identityHeaders;
    this.reserved = reserved;
  }

  /** Fetches a short response for this server's own use. */
  public byte[] read(Destination destination, User reader, Duration limit) throws IOException {
    try (var backend = dialer.open(destination.backend(), limit); var _ = backend.closeAfter(limit)) {
      var headers = new ArrayList<>(identityHeaders.apply(reader));
      headers.add(new Header("Connection", "close"));
      headers.add(new Header("Accept", "application/json"));
      var head = backend.send("GET", destination.target(), headers, new byte[0]);
      var body = backend.body(head).readNBytes(RESPONSE_BYTES_MAX);
      if (head.status() != 200) {
        throw new IOException("bad status from " + destination.url() + ": " + head.status());
      }
      return body;
    }
  }

  /** Streams a backend's response, such as a log, to the client. An error response becomes a Status. */
  public void stream(ApiCall call, Destination destination) {
    try (var backend = dialer.open(destination.backend())) {
      var head = backend.send("GET", destination.target(), List.of(new Header("Connection", "close")), new byte[0]);
      if (head.status() >= 300) {
        throw refusal(head, backend.body(head));
      }
      if (WebSocketResponse.wantsUpgrade(call.http())) {
        copyToWebSocket(call, backend.body(head), backend);
      } else {
        copyResponse(call, head, backend, "text/plain");
      }
    } catch (IOException broken) {
      throw new Refusal(Reason.UNKNOWN, "Get \"" + destination.url() + "\": " + broken.getMessage());
    }
  }

  /** Sends the stream as a sequence of WebSocket messages. */
  private static void copyToWebSocket(ApiCall call, InputStream body, BackendConnection backend) {
    var socket = call.socket(backend::close);
    try {
      var buffer = new byte[BUFFER_BYTES];
      for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
        socket.writeBytes(Arrays.copyOf(buffer, read));
      }
      socket.close();
    } catch (IOException truncated) {
      socket.abort();
    }
  }

  /** Forwards any request with its body, and returns the backend's response. */
  public void forward(ApiCall call, Destination destination) {
    if (wantsUpgrade(call.http())) {
      upgrade(call, destination);
      return;
    }
    var links = links(call, destination);
    if (redirectToRoot(call, links)) {
      return;
    }
    var headers = requestHeaders(call);
    headers.add(new Header("Connection", "close"));
    if (links.isNeeded()) {
      headers.removeIf(header -> header.name().equalsIgnoreCase("accept-encoding"));
    }
    try (var backend = dialer.open(destination.backend())) {
      var head = backend.send(call.http().method(), destination.target(), headers, call.http().body());
      if (links.isNeeded() && head.first("content-type").startsWith("text/html")) {
        copyHtml(call, head, backend, links);
      } else {
        copyResponse(call, head, backend, "", links);
      }
    } catch (IOException broken) {
      throw Refusals.unavailable("error trying to reach service: " + broken.getMessage());
    }
  }

  /** Forwards a protocol upgrade: after the backend's 101, bytes are copied both ways until one side closes. */
  public void upgrade(ApiCall call, Destination destination) {
    var http = call.http();
    if (!wantsUpgrade(http) || !http.canUpgrade()) {
      throw Refusals.badRequest("Upgrade request required");
    }
    var headers = requestHeaders(call);
    headers.add(new Header("Connection", "Upgrade"));
    http.header("upgrade").ifPresent(protocol -> headers.add(new Header("Upgrade", protocol)));
    try (var backend = dialer.open(destination.backend())) {
      var head = backend.send(http.method(), destination.target(), headers, http.body());
      if (head.isUpgrade()) {
        pipe(call.upgrade(ConsoleIsolation.response(head.headers(), sandboxed)), backend);
      } else {
        copyResponse(call, head, backend, "");
      }
    } catch (DialException unreachable) {
      throw new Refusal(Reason.UNKNOWN, "error dialing backend: " + unreachable.getMessage());
    } catch (IOException broken) {
      throw new Refusal(Reason.UNKNOWN, "error sending request: " + broken.getMessage());
    }
  }

  private static boolean wantsUpgrade(HttpCall http) {
    return http.headers("connection").stream().anyMatch(value -> value.toLowerCase(Locale.ROOT).contains("upgrade"));
  }

  private List<Header> requestHeaders(ApiCall call) {
    var headers = forwardedHeaders(call.http());
    headers.removeIf(header -> reserved.test(header.name()));
    headers.addAll(identityHeaders.apply(call.user()));
    if (AuditContext.current().records(AuditLevel.METADATA) && call.http().header("audit-id").isEmpty()) {
      headers.add(new Header("Audit-ID", call.auditId())); // so that an aggregated server's events have the same ID
    }
    return headers;
  }

  static List<Header> forwardedHeaders(HttpCall http) {
    var headers = new ArrayList<Header>();
    for (var name : http.headerNames()) {
      var lowerCase = name.toLowerCase(Locale.ROOT);
      if (!DROPPED.contains(lowerCase) && !lowerCase.startsWith("impersonate-extra-")) {
        http.headers(name).forEach(value -> headers.add(new Header(name, value)));
      }
    }
    BearerToken.otherProtocols(http).ifPresent(others -> headers.add(new Header(BearerToken.PROTOCOLS, others)));
    return ConsoleIsolation.request(headers);
  }

  private static void pipe(Tunnel tunnel, BackendConnection backend) {
    try (tunnel) {
      var toBackend = Threads.start("relay", () -> {
        copy(tunnel.input(), backend.output());
        backend.close();
      });
      copy(backend.input(), tunnel.output());
      tunnel.close();
      toBackend.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static void copy(InputStream from, OutputStream to) {
    try {
      var buffer = new byte[BUFFER_BYTES];
      for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
        to.write(buffer, 0, read);
        to.flush();
      }
    } catch (IOException closed) {
      // One side has closed; the caller closes the other.
    }
  }

  /** Rewrites links with the proxy prefix of the request's path. */
  private static LinkRewriter links(ApiCall call, Destination destination) {
    return new LinkRewriter(prefix(call.http().target(), destination.target()), destination.backend().authority());
  }

  /** Returns the proxy prefix of a target. If nothing follows the prefix, the backend's target has an extra slash. */
  static String prefix(String target, String backendTarget) {
    int length = target.length() - backendTarget.length();
    return length <= 0 ? "" : target.substring(0, target.charAt(length) == '/' ? length : length + 1);
  }

  /**
   * Redirects a request for the bare proxy prefix to the path with a slash, as Kubernetes does, because relative links
   * resolve against the last slash. Returns whether it did.
   */
  private static boolean redirectToRoot(ApiCall call, LinkRewriter links) {
    var target = call.http().target();
    boolean reads = call.http().method().equals("GET") || call.http().method().equals("HEAD");
    if (!reads || !links.isNeeded() || target.startsWith(links.prefix() + "/")) {
      return false;
    }
    var root = links.prefix() + "/" + target.substring(links.prefix().length());
    call.begin(301, "", List.of(new Header("Location", root))).end();
    return true;
  }

  private void copyHtml(ApiCall call, ResponseHead head, BackendConnection backend, LinkRewriter links)
      throws IOException {
    var html = new String(backend.body(head).readNBytes(RESPONSE_BYTES_MAX), StandardCharsets.ISO_8859_1);
    var stream =
        new BlockingResponseStream(call.begin(head.status(), head.first("content-type"), responseHeaders(head, links)));
    try {
      stream.write(links.rewriteHtml(html).getBytes(StandardCharsets.ISO_8859_1));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    stream.end();
  }

  /** The backend's response headers, except those that this server sets. */
  private List<Header> responseHeaders(ResponseHead head, LinkRewriter links) {
    var responseHeaders = new ArrayList<Header>();
    for (var header : head.headers()) {
      var name = header.name().toLowerCase(Locale.ROOT);
      if (name.equals("location")) {
        responseHeaders.add(new Header(header.name(), links.isNeeded() ? links.rewrite(header.value())
            : header.value()));
      } else if (!OWN_HEADERS.contains(name) && !name.startsWith("access-control-")) {
        responseHeaders.add(header);
      }
    }
    return ConsoleIsolation.response(responseHeaders, sandboxed);
  }

  private void copyResponse(ApiCall call, ResponseHead head, BackendConnection backend, String defaultType)
      throws IOException {
    copyResponse(call, head, backend, defaultType, new LinkRewriter("", ""));
  }

  private void copyResponse(
      ApiCall call, ResponseHead head, BackendConnection backend, String defaultType, LinkRewriter links)
      throws IOException {
    var type = head.first("content-type");
    var stream = new BlockingResponseStream(
        call.begin(head.status(), type.isEmpty() ? defaultType : type, responseHeaders(head, links)));
    stream.onDisconnect(backend::close);
    try {
      // These responses have a Content-Length but no body (RFC 9112, 6.3).
      boolean bodiless = call.http().method().equals("HEAD") || head.status() == 204 || head.status() == 304;
      var body = bodiless ? InputStream.nullInputStream() : backend.body(head);
      var buffer = new byte[BUFFER_BYTES];
      for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
        stream.write(Arrays.copyOf(buffer, read));
      }
      stream.end();
    } catch (IOException truncated) {
      stream.abort(); // A normal end would make the truncated body look complete.
    } catch (InterruptedException interrupted) {
      stream.abort();
      Thread.currentThread().interrupt();
    }
  }

  /** Converts an agent's error response to a Status with the same message. */
  private static Refusal refusal(ResponseHead head, InputStream body) throws IOException {
    var text = new String(body.readNBytes(ERROR_BYTES_MAX), StandardCharsets.UTF_8).strip();
    var reason = switch (head.status()) {
      case 400 -> Reason.BAD_REQUEST;
      case 403 -> Reason.FORBIDDEN;
      case 404 -> Reason.NOT_FOUND;
      default -> Reason.UNKNOWN;
    };
    return new Refusal(reason, text);
  }
}
