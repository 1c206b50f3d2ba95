package dev.keelson.api.etcd.gateway;

import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Optional;

/**
 * The auth token of a WebSocket client. Browsers cannot set WebSocket headers, so the token is sent as a subprotocol:
 * {@code Sec-WebSocket-Protocol: Bearer, TOKEN}.
 */
final class SocketToken {
  private static final String HEADER = "Sec-WebSocket-Protocol";
  private static final String BEARER = "Bearer";

  private SocketToken() {}

  static Optional<String> of(HttpCall call) {
    return call.header(HEADER).filter(protocols -> protocols.startsWith(BEARER + ","))
        .map(protocols -> protocols.substring(BEARER.length() + 1).strip()).filter(token -> !token.isEmpty());
  }

  /** Returns the header that confirms the subprotocol, if one was offered. A browser disconnects without it. */
  static List<Header> responseHeaders(HttpCall call) {
    return call.header(HEADER).filter(protocols -> protocols.startsWith(BEARER))
        .map(_ -> List.of(new Header(HEADER, BEARER))).orElse(List.of());
  }
}
