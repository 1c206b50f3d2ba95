package dev.keelson.serving.http;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One request and its response. Exactly one of {@link #respond}, {@link #begin}, {@link #upgrade} and {@link
 * #openWebSocket} must be called, once, from any thread.
 */
public interface HttpCall {
  String method();

  /** The path, decoded, without the query. */
  String path();

  /** The path, decoded to octets, one character for each byte: it need not be text. */
  String pathOctets();

  /** Query parameters in order, decoded; a parameter without value has "", a malformed one is left out. */
  Map<String, List<String>> query();

  /** The query as the client sent it, without the question mark. */
  String rawQuery();

  /** Returns the first value of a header. */
  Optional<String> header(String name);

  /** Returns all values of a header, in order. */
  List<String> headers(String name);

  /** Returns the distinct header names, in any case. */
  Collection<String> headerNames();

  /** The whole body; its size is limited by the server. */
  byte[] body();

  /** The request target as the client sent it, for logs. */
  String target();

  InetSocketAddress remoteAddress();

  /** Returns the socket; empty without a TCP connection. */
  Optional<AcceptedSocket> socket();

  /** Returns {@code https} if the connection uses TLS, otherwise {@code http}, whatever the request claims. */
  String scheme();

  /**
   * The client's certificates from the TLS handshake, its own first; empty if it sent none. TLS has only proved that
   * the client has the private key: verify the issuer before using the name.
   */
  List<X509Certificate> clientCertificates();

  /** Sends a complete response. An empty {@code contentType} omits the header. */
  void respond(int status, String contentType, byte[] body, List<Header> headers);

  /** Like {@link #respond}, but without a Content-Length, so an HTTP/1.1 client gets a chunked body. */
  default void respondChunked(int status, String contentType, byte[] body, List<Header> headers) {
    var stream = beginFinite(status, contentType, headers);
    stream.write(body, stream::end);
  }

  /** Begins a response that may never end, and sends its head at once. A server that shuts down aborts it. */
  ResponseStream begin(int status, String contentType, List<Header> headers);

  /** Like {@link #begin}, for a body that ends by itself, such as a list. A server that shuts down waits for it. */
  default ResponseStream beginFinite(int status, String contentType, List<Header> headers) {
    return begin(status, contentType, headers);
  }

  /**
   * Runs {@code disconnected} on the event loop if the client disconnects before the response; for responses that may
   * take long. Must be called before the response, on any thread. Calls without a connection ignore it.
   */
  default void onDisconnect(Runnable disconnected) {}

  /** Marks the client as authenticated, which keeps its connection open under overload. Thread-safe and idempotent. */
  default void authenticated() {}

  /** Whether {@link #upgrade} can be called: connections of HTTP/1.1 only. */
  default boolean canUpgrade() {
    return false;
  }

  /** Responds with 101 Switching Protocols, and hands the connection to the caller. */
  default Tunnel upgrade(List<Header> headers) {
    throw new UnsupportedOperationException("this connection cannot be upgraded");
  }

  /** Whether the client asks for a {@link WebSocket}, and can have one. */
  default boolean wantsWebSocket() {
    return false;
  }

  /** Responds with 101 and these headers, and opens the WebSocket. Requires {@link #wantsWebSocket}. */
  default WebSocket openWebSocket(List<Header> headers) {
    throw new UnsupportedOperationException("this connection cannot be upgraded");
  }

  default void respond(int status, String contentType, byte[] body) {
    respond(status, contentType, body, List.of());
  }

  default void respond(int status, String contentType, byte[] body, Map<String, String> headers) {
    respond(status, contentType, body, Header.fromMap(headers));
  }
}
