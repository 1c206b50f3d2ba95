package dev.keelson.serving.http;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A complete request of HTTP/1.1 or HTTP/2. The event loop creates it, and any thread may respond. */
public final class Request implements HttpCall {
  private static final Logger LOG = LoggerFactory.getLogger(Request.class);

  private final String method;
  private final RequestTarget target;
  private final RequestHeaders headers;
  private final byte[] body;
  private final ClientIdentity clientIdentity;
  private final Replier reply;
  private final AtomicBoolean responded = new AtomicBoolean();

  public Request(
      String method,
      RequestTarget target,
      RequestHeaders headers,
      byte[] body,
      ClientIdentity clientIdentity,
      Replier reply) {
    this.method = method;
    this.target = target;
    this.headers = headers;
    this.body = body;
    this.clientIdentity = clientIdentity;
    this.reply = reply;
  }

  @Override
  public String method() {
    return method;
  }

  @Override
  public String path() {
    return target.path();
  }

  @Override
  public String pathOctets() {
    return target.pathOctets();
  }

  @Override
  public String rawQuery() {
    return target.rawQuery();
  }

  @Override
  public Map<String, List<String>> query() {
    return target.query();
  }

  @Override
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.first(name));
  }

  @Override
  public List<String> headers(String name) {
    return headers.all(name);
  }

  @Override
  public Collection<String> headerNames() {
    return headers.names();
  }

  @Override
  public byte[] body() {
    return body;
  }

  @Override
  public String target() {
    return target.raw();
  }

  @Override
  public InetSocketAddress remoteAddress() {
    return clientIdentity.address();
  }

  @Override
  public Optional<AcceptedSocket> socket() {
    return clientIdentity.socket();
  }

  @Override
  public String scheme() {
    return clientIdentity.secure() ? "https" : "http";
  }

  @Override
  public List<X509Certificate> clientCertificates() {
    return clientIdentity.certificates();
  }

  @Override
  public void respond(int status, String contentType, byte[] body, List<Header> headers) {
    markResponded();
    reply.reply(new BufferedResponse(status, withContentType(contentType, headers), body));
  }

  @Override
  public void respondChunked(int status, String contentType, byte[] body, List<Header> headers) {
    markResponded();
    reply.reply(BufferedResponse.withoutContentLength(status, withContentType(contentType, headers), body));
  }

  @Override
  public ResponseStream begin(int status, String contentType, List<Header> headers) {
    markResponded();
    return reply.begin(new BufferedResponse(status, withContentType(contentType, headers), new byte[0]), false);
  }

  @Override
  public ResponseStream beginFinite(int status, String contentType, List<Header> headers) {
    markResponded();
    return reply.begin(new BufferedResponse(status, withContentType(contentType, headers), new byte[0]), true);
  }

  @Override
  public void onDisconnect(Runnable disconnected) {
    reply.onDisconnect(disconnected);
  }

  @Override
  public void authenticated() {
    reply.authenticated();
  }

  @Override
  public boolean canUpgrade() {
    return reply.canUpgrade();
  }

  @Override
  public Tunnel upgrade(List<Header> headers) {
    markResponded();
    return reply.upgrade(new BufferedResponse(101, headers, new byte[0]));
  }

  @Override
  public boolean wantsWebSocket() {
    return reply.canUpgrade() && Handshake.isRequested(headers);
  }

  @Override
  public WebSocket openWebSocket(List<Header> more) {
    markResponded();
    return reply.openWebSocket(Handshake.response(headers, more));
  }

  private void markResponded() {
    if (!responded.compareAndSet(false, true)) {
      throw new IllegalStateException(method + " " + target.raw() + " already has a response");
    }
  }

  private static List<Header> withContentType(String contentType, List<Header> headers) {
    if (contentType.isEmpty()) {
      return headers;
    }
    var all = new ArrayList<Header>(headers.size() + 1);
    all.add(new Header("Content-Type", contentType));
    all.addAll(headers);
    return all;
  }

  /** Runs the handler, and responds with 500 if it throws. */
  public void handleBy(HttpHandler handler) {
    handle(handler::handle);
  }

  /** Like {@link #handleBy}, for a body that was too long. */
  public void refuseBodyBy(HttpHandler handler) {
    handle(handler::refuseBody);
  }

  /** Like {@link #handleBy}, for a request whose body has not been read yet. */
  public void checkAccessBy(HttpHandler handler, Runnable admitted) {
    handle(call -> handler.checkAccess(call, admitted));
  }

  private void handle(Consumer<HttpCall> handling) {
    try {
      handling.accept(this);
    } catch (RuntimeException | Error failure) {
      LOG.error("Failed to handle {} {}", method, target.path(), failure); // a query may have values of keys
      if (responded.compareAndSet(false, true)) {
        reply.reply(BufferedResponse.refusal(500, "Internal Server Error"));
      }
    }
  }
}
