package dev.keelson.api.etcd.gateway;

import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Optional;

/**
 * The auth token of a WebSocket client. Web pages cannot set headers of a WebSocket, but its protocols, so the token is
 * sent as one: {@code Sec-WebSocket-Protocol: Bearer, TOKEN}.
 */
final class SocketToken {
  private static final String HEADER = "Sec-WebSocket-Protocol";
  private static final String BEARER = "Bearer";

  private SocketToken() {}

  static Optional<String> of(HttpCall call) {
    return call.header(HEADER).filter(protocols -> protocols.startsWith(BEARER + ","))
        .map(protocols -> protocols.substring(BEARER.length() + 1).strip()).filter(token -> !token.isEmpty());
  }

  /** The protocol that is agreed on, where any was named: a browser hangs up otherwise. */
  static List<Header> answer(HttpCall call) {
    return call.header(HEADER).filter(protocols -> protocols.startsWith(BEARER))
        .map(_ -> List.of(new Header(HEADER, BEARER))).orElse(List.of());
  }
}
