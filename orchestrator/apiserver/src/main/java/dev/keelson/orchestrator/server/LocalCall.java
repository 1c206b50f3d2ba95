package dev.keelson.orchestrator.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.call.InProcessCall;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.Transport.Request;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.serving.http.AcceptedSocket;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.ResponseStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An in-process request. The handler's thread responds; the client's thread may wait for {@link #status}. */
final class LocalCall implements InProcessCall {
  private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final Request request;
  private final Sink sink;
  private final Map<String, String> headers;
  private final CompletableFuture<Integer> status = new CompletableFuture<>();
  private volatile Optional<ChangeStream> changes = Optional.empty();

  interface Sink extends ResponseStream {
    /** Writes a document as the whole body. */
    default void write(ObjectNode document) {
      write(JsonText.compact(document), () -> { });
    }
  }

  /** {@code program} is the client's name, which becomes the field manager of its writes. */
  LocalCall(Request request, String program, Sink sink) {
    this.request = request;
    this.sink = sink;
    this.headers = request.contentType().isEmpty()
        ? Map.of("accept", "application/json", "user-agent", program)
        : Map.of("accept", "application/json", "user-agent", program, "content-type", request.contentType());
  }

  /** Completes when the response begins. */
  CompletableFuture<Integer> status() {
    return status;
  }

  /** The events of a watch, if they are not written to the sink. Known when {@link #status} completes. */
  Optional<ChangeStream> changes() {
    return changes;
  }

  @Override
  public boolean takesSharedTrees() {
    return request.takesSharedTrees();
  }

  @Override
  public String method() {
    return request.method();
  }

  @Override
  public String path() {
    int queryStart = request.target().indexOf('?');
    var path = queryStart < 0 ? request.target() : request.target().substring(0, queryStart);
    try {
      return path.indexOf('%') < 0 ? path : URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notEscaped) {
      return path; // no object has such a name
    }
  }

  @Override
  public String pathOctets() {
    return path();
  }

  @Override
  public String rawQuery() {
    int queryStart = request.target().indexOf('?');
    return queryStart < 0 ? "" : request.target().substring(queryStart + 1);
  }

  @Override
  public Map<String, List<String>> query() {
    var query = new LinkedHashMap<String, List<String>>();
    for (var pair : rawQuery().split("&", -1)) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        var value = URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8);
        query.computeIfAbsent(pair.substring(0, equals), _ -> new ArrayList<>(1)).add(value);
      }
    }
    return query;
  }

  @Override
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  @Override
  public List<String> headers(String name) {
    return header(name).stream().toList();
  }

  @Override
  public Collection<String> headerNames() {
    return headers.keySet();
  }

  @Override
  public byte[] body() {
    return request.body();
  }

  @Override
  public String target() {
    return request.target();
  }

  @Override
  public InetSocketAddress remoteAddress() {
    return LOOPBACK;
  }

  @Override
  public Optional<AcceptedSocket> socket() {
    return Optional.empty();
  }

  @Override
  public String scheme() {
    return "https";
  }

  @Override
  public List<X509Certificate> clientCertificates() {
    return List.of();
  }

  @Override
  public void respond(int code, String contentType, byte[] body, List<Header> more) {
    start(code);
    sink.write(body, () -> { });
    sink.end();
  }

  @Override
  public void respond(int code, ObjectNode document) {
    start(code);
    sink.write(document);
    sink.end();
  }

  @Override
  public void respond(ChangeStream events) {
    changes = Optional.of(events);
    sink.onDisconnect(events::close);
    start(200);
  }

  @Override
  public ResponseStream begin(int code, String contentType, List<Header> more) {
    start(code);
    return sink;
  }

  private void start(int code) {
    if (!status.complete(code)) {
      throw new IllegalStateException("the response has already been sent");
    }
  }
}
