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

  /** The first of that name. */
  Optional<String> header(String name);

  /** All of that name, in order. */
  List<String> headers(String name);

  /** Of all headers, each once, in no promised case. */
  Collection<String> headerNames();

  /** The whole body; its size is limited by the server. */
  byte[] body();

  /** The request target as the client sent it, for logs. */
  String target();

  InetSocketAddress remoteAddress();

  /** Empty without a TCP connection. */
  Optional<AcceptedSocket> socket();

  /** {@code http} or {@code https}: what the connection is, whatever the request says. */
  String scheme();

  /**
   * The client's certificates from the TLS handshake, its own first; empty if it sent none. The client has proved to
   * have the private key. Nothing else was verified, so before the name is used, the issuer must be verified.
   */
  List<X509Certificate> clientCertificates();

  /**
   * Answers with all there is to say.
   *
   * @param contentType no header when empty
   */
  void respond(int status, String contentType, byte[] body, List<Header> headers);

  /**
   * As {@link #respond}, for a body that was not counted before it began: a client of HTTP/1.1 gets it in chunks, as if
   * it had come by {@link #begin}.
   */
  default void respondUncounted(int status, String contentType, byte[] body, List<Header> headers) {
    var stream = beginFinite(status, contentType, headers);
    stream.write(body, stream::end);
  }

  /**
   * Answers with a body that follows piece by piece; status and headers leave at once. A server that shuts down breaks
   * it off, because it may never end.
   */
  AnswerStream begin(int status, String contentType, List<Header> headers);

  /** As {@link #begin}, for a body that ends by itself, such as a list. A server that shuts down waits for it. */
  default AnswerStream beginFinite(int status, String contentType, List<Header> headers) {
    return begin(status, contentType, headers);
  }

  /**
   * Runs {@code disconnected} on the event loop if the client disconnects before the response; for responses that may
   * take long. Must be called before the response, on any thread. Calls without a connection ignore it.
   */
  default void onDisconnect(Runnable disconnected) {}

  /**
   * The client is authenticated, so its connection is kept when others are closed for lack of resources. May be called
   * repeatedly, from any thread.
   */
  default void authenticated() {}

  /** Whether {@link #upgrade} can be called: connections of HTTP/1.1 only. */
  default boolean canUpgrade() {
    return false;
  }

  /** Answers 101 Switching Protocols; the connection is the caller's then. */
  default Tunnel upgrade(List<Header> headers) {
    throw new UnsupportedOperationException("this connection cannot be upgraded");
  }

  /** Whether the client asks for a {@link WebSocket}, and can have one. */
  default boolean wantsWebSocket() {
    return false;
  }

  /** Answers 101 with these headers and opens the WebSocket. Only if {@link #wantsWebSocket} is true. */
  default WebSocket openWebSocket(List<Header> headers) {
    throw new UnsupportedOperationException("this connection cannot be upgraded");
  }

  default void respond(int status, String contentType, byte[] body) {
    respond(status, contentType, body, List.of());
  }

  default void respond(int status, String contentType, byte[] body, Map<String, String> headers) {
    respond(status, contentType, body, Header.all(headers));
  }
}
