package dev.keelson.api.etcd.page;

import dev.keelson.serving.http.AnswerStream;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.WebSocket;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Allows web pages of given origins to use the API, or all of them, which is etcd's default. {@code OPTIONS} has an
 * empty response on every path.
 */
public final class Cors implements HttpHandler {
  private static final String ALL = "*";
  private static final List<Header> HEADERS = headers(ALL);

  private static final Header JSON = new Header("Content-Type", "application/json");

  private final Set<String> origins;
  private final HttpHandler inner;

  /** {@code origins} as browsers write them, or an asterisk for all. */
  public Cors(Set<String> origins, HttpHandler inner) {
    this.origins = Set.copyOf(origins);
    this.inner = inner;
  }

  private static List<Header> headers(String origin) {
    return List.of(
        new Header("Access-Control-Allow-Headers", "accept, content-type, authorization"),
        new Header("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE"),
        new Header("Access-Control-Allow-Origin", origin));
  }

  private List<Header> headers(HttpCall call) {
    if (origins.isEmpty() || origins.contains(ALL)) {
      return HEADERS;
    }
    return call.header("Origin").filter(origins::contains).map(Cors::headers).orElse(List.of());
  }

  @Override
  public void handle(HttpCall call) {
    if (call.method().equals("OPTIONS")) {
      call.respond(200, "", new byte[0], headers(call));
    } else {
      inner.handle(new Opened(call, headers(call)));
    }
  }

  /** A call whose answer carries the headers. */
  private record Opened(HttpCall call, List<Header> permission) implements HttpCall {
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

    /** Browsers do not ask whether a page may read messages, so the server has to. */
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
      call.respond(status, "", body, opened(contentType, headers));
    }

    @Override
    public void respondUncounted(int status, String contentType, byte[] body, List<Header> headers) {
      call.respondUncounted(status, "", body, opened(contentType, headers));
    }

    @Override
    public AnswerStream begin(int status, String contentType, List<Header> headers) {
      return call.begin(status, "", opened(contentType, headers));
    }

    /** In the order of Go's server, which sorts them. */
    private List<Header> opened(String contentType, List<Header> headers) {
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
