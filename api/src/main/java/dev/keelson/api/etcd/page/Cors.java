package dev.keelson.api.etcd.page;

import dev.keelson.serving.http.AcceptedSocket;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.ResponseStream;
import dev.keelson.serving.http.WebSocket;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Applies the CORS rules; etcd's default allows all origins. {@code OPTIONS} gets an empty response on any path. */
final class Cors implements HttpHandler {
  private static final List<Header> HEADERS = headers(BrowserRules.ALL);

  private static final Header JSON = new Header("Content-Type", "application/json");

  private final BrowserRules rules;
  private final HttpHandler inner;

  Cors(BrowserRules rules, HttpHandler inner) {
    this.rules = rules;
    this.inner = inner;
  }

  private static List<Header> headers(String origin) {
    return List.of(
        new Header("Access-Control-Allow-Headers", "accept, content-type, authorization"),
        new Header("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE"),
        new Header("Access-Control-Allow-Origin", origin));
  }

  private List<Header> headers(HttpCall call) {
    if (rules.origins().contains(BrowserRules.ALL)) {
      return HEADERS;
    }
    return call.header("Origin").filter(origin -> rules.origins().contains(origin) || isSameOrigin(origin, call))
        .map(Cors::headers).orElse(List.of());
  }

  /** WebSocket libraries send the server's own origin. */
  private boolean isSameOrigin(String origin, HttpCall call) {
    return rules.refusesOthers() && origin.equals(call.scheme() + "://" + call.header("Host").orElse(""));
  }

  @Override
  public void handle(HttpCall call) {
    var permission = headers(call);
    if (rules.refusesOthers() && permission.isEmpty() && call.header("Origin").isPresent()) {
      // Browsers send a POST with text/plain without a preflight, so omitting the headers would not stop a write.
      TextResponses.error(call, 403,
          "requests from web pages of other origins are refused; allow this origin with --cors");
    } else if (call.method().equals("OPTIONS")) {
      call.respond(200, "", new byte[0], permission);
    } else {
      inner.handle(new CorsCall(call, permission));
    }
  }

  /** Adds the CORS headers to a call's response. */
  private record CorsCall(HttpCall call, List<Header> permission) implements HttpCall {
    @Override
    public String method() {
      return call.method();
    }

    @Override
    public String path() {
      return call.path();
    }

    @Override
    public String pathOctets() {
      return call.pathOctets();
    }

    @Override
    public String rawQuery() {
      return call.rawQuery();
    }

    @Override
    public Map<String, List<String>> query() {
      return call.query();
    }

    @Override
    public Optional<String> header(String name) {
      return call.header(name);
    }

    @Override
    public List<String> headers(String name) {
      return call.headers(name);
    }

    @Override
    public Collection<String> headerNames() {
      return call.headerNames();
    }

    @Override
    public InetSocketAddress remoteAddress() {
      return call.remoteAddress();
    }

    @Override
    public Optional<AcceptedSocket> socket() {
      return call.socket();
    }

    @Override
    public String scheme() {
      return call.scheme();
    }

    @Override
    public List<X509Certificate> clientCertificates() {
      return call.clientCertificates();
    }

    @Override
    public byte[] body() {
      return call.body();
    }

    @Override
    public String target() {
      return call.target();
    }

    @Override
    public void onDisconnect(Runnable disconnected) {
      call.onDisconnect(disconnected);
    }

    /** Browsers do not enforce CORS for WebSockets, so the server must check the origin. */
    @Override
    public boolean wantsWebSocket() {
      return call.wantsWebSocket() && (!permission.isEmpty() || call.header("Origin").isEmpty());
    }

    @Override
    public WebSocket openWebSocket(List<Header> headers) {
      return call.openWebSocket(headers);
    }

    @Override
    public void respond(int status, String contentType, byte[] body, List<Header> headers) {
      call.respond(status, "", body, withCorsHeaders(contentType, headers));
    }

    @Override
    public void respondChunked(int status, String contentType, byte[] body, List<Header> headers) {
      call.respondChunked(status, "", body, withCorsHeaders(contentType, headers));
    }

    @Override
    public ResponseStream begin(int status, String contentType, List<Header> headers) {
      return call.begin(status, "", withCorsHeaders(contentType, headers));
    }

    /** Returns the headers in the sorted order of Go's server. */
    private List<Header> withCorsHeaders(String contentType, List<Header> headers) {
      var all = new ArrayList<Header>(permission.size() + 1 + headers.size());
      all.addAll(permission);
      if (!contentType.isEmpty()) {
        all.add(contentType.equals(JSON.value()) ? JSON : new Header(JSON.name(), contentType));
      }
      all.addAll(headers);
      return all;
    }
  }
}
