package dev.keelson.orchestrator.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.flow.Flow;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.request.Query;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.request.ResponseFormat;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.BlockingResponseStream;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.ResponseStream;
import dev.keelson.serving.http.Tunnel;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** An authenticated request and its response. The request's thread owns it; another thread may time it out. */
public final class ApiCall {
  private final HttpCall http;
  private final RequestInfo info;
  private final User user;
  private final String auditId;
  private final Release release;
  private final ResponseHeaders headers;
  private final Set<String> warnings = new LinkedHashSet<>();
  private final AtomicInteger status = new AtomicInteger();
  private final AuditContext audit = AuditContext.current();
  private volatile @Nullable BlockingResponseStream responseStream;

  /** Creates a call that flow control has not classified, served as in the latest release. */
  public ApiCall(HttpCall http, RequestInfo info, User user, String auditId) {
    this(http, info, user, auditId, Flow.NONE, Release.LATEST);
  }

  /** Creates a call that flow control has classified, served as in the given Kubernetes release. */
  public ApiCall(HttpCall http, RequestInfo info, User user, String auditId, Flow flow, Release release) {
    this.http = http;
    this.info = info;
    this.user = user;
    this.auditId = auditId;
    this.release = release;
    this.headers = new ResponseHeaders(auditId, flow);
  }

  public HttpCall http() {
    return http;
  }

  public RequestInfo info() {
    return info;
  }

  /** Returns the requested resource; throws for a non-resource request. */
  public RequestInfo.Target target() {
    return info.target().orElseThrow();
  }

  public String auditId() {
    return auditId;
  }

  public Release release() {
    return release;
  }

  public User user() {
    return user;
  }

  /** Returns the body's media type without parameters, in lower case; empty if the request has none. */
  public String contentType() {
    var header = http.header("content-type").orElse("");
    int parameters = header.indexOf(';');
    return (parameters < 0 ? header : header.substring(0, parameters)).strip().toLowerCase(Locale.ROOT);
  }

  public Query query() {
    return Query.of(http);
  }

  /** Returns the status code of the response; 0 before it has started. */
  public int status() {
    return status.get();
  }

  /** Adds a Warning header to the response; each text only once. */
  public void warn(String text) {
    warnings.add(text);
  }

  /** Responds with a document, in the encoding that the client accepts. */
  public void reply(int code, JsonNode document) {
    if (http instanceof InProcessCall local && document instanceof ObjectNode object) {
      audit.responseObject(document);
      start(code, true);
      local.respond(code, object);
      return;
    }
    var acceptance = ProtobufMessages.isKnown(document) ? ResponseFormat.ofBuiltIn(http) : ResponseFormat.of(http);
    var body = Bodies.write(document, acceptance);
    audit.responseObject(document);
    replyBytes(code, acceptance.contentType(), body);
  }

  /** Responds with an encoded body, which is compressed if it is long and the client accepts gzip. */
  public void replyBytes(int code, String contentType, byte[] body) {
    start(code, true);
    var all = headers.of(warnings);
    var shorter = Compression.apply(http, body, all);
    http.respond(code, contentType, shorter, all);
  }

  /** Responds with exactly this body and these headers. */
  public void replyAsIs(int code, String contentType, byte[] body, Map<String, String> exactHeaders) {
    start(code, true);
    http.respond(code, contentType, body, exactHeaders);
  }

  /** Responds with exactly this body and these headers, whose names may repeat. */
  public void replyAsIs(int code, String contentType, byte[] body, List<Header> exactHeaders) {
    start(code, true);
    http.respond(code, contentType, body, exactHeaders);
  }

  /** Starts a streamed response, compressed if the client accepts gzip. Closing the stream ends the response. */
  public OutputStream stream(int code, String contentType) throws IOException {
    start(code, false);
    var all = headers.of(warnings);
    boolean compress = Compression.acceptsGzip(http);
    if (compress) {
      Compression.addGzipHeaders(all);
    }
    var paced = new BlockingResponseStream(http.beginFinite(code, contentType, all));
    responseStream = paced;
    var output = new ResponseOutput(paced);
    return compress ? Compression.compress(output) : output;
  }

  /** Aborts a streamed response, so that the client does not take it for complete. */
  public void abortStream() {
    var begun = responseStream;
    if (begun != null) {
      begun.abort();
    }
  }

  /** Aborts a streamed response if its client has read nothing since the previous call. */
  public void abortIfStalled() {
    var begun = responseStream;
    if (begun != null) {
      begun.abortIfStalled();
    }
  }

  /** Starts the response to a watch. */
  public ResponseStream begin(int code, String contentType) {
    return begin(code, contentType, List.of());
  }

  /** Starts the response to a watch of an {@link InProcessCall}. */
  public void begin(ChangeStream changes) {
    start(200, false);
    ((InProcessCall) http).respond(changes);
  }

  /** Forwards a response of another server, with its headers. */
  public ResponseStream begin(int code, String contentType, List<Header> more) {
    start(code, false);
    var all = headers.of(warnings);
    all.addAll(more);
    return http.begin(code, contentType, all);
  }

  /** Opens a WebSocket for a watch, if the client requests one: {@link WebSocketResponse#wantsUpgrade}. */
  public WebSocketResponse socket(Runnable disconnected) {
    start(101, false);
    return WebSocketResponse.open(http, headers.of(warnings), disconnected);
  }

  /** Responds with 101 Switching Protocols with the headers of another server. */
  public Tunnel upgrade(List<Header> exactHeaders) {
    start(101, false);
    return http.upgrade(exactHeaders);
  }

  /** Responds with the Status object of an error. */
  public void refuse(Refusal refusal) {
    var document = StatusJson.of(refusal);
    audit.responseObject(document);
    start(refusal.code(), true);
    var all = headers.of(warnings);
    refusal.details().filter(details -> details.retryAfterSeconds() > 0)
        .ifPresent(details -> all.add(new Header("retry-after", String.valueOf(details.retryAfterSeconds()))));
    var acceptance = ResponseFormat.ofError(http);
    http.respond(refusal.code(), acceptance.contentType(), Bodies.write(document, acceptance), all);
  }

  private void start(int code, boolean whole) {
    status.set(code);
    audit.responding(code, whole);
  }
}
