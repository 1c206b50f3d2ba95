package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.serving.http.HttpCall;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the token of a request: in its header (RFC 6750), or for browsers among the offered WebSocket protocols. */
public final class BearerToken {
  /** The header by which a WebSocket offers its protocols, and a browser its token. */
  public static final String PROTOCOLS = "sec-websocket-protocol";

  private static final String SUBPROTOCOL = "base64url.bearer.authorization.k8s.io.";

  private BearerToken() {}

  static Optional<String> of(HttpCall call) {
    var words = call.header("authorization").orElse("").strip().split(" +", 3);
    if (words.length >= 2 && words[0].equalsIgnoreCase("bearer")) {
      return Optional.of(words[1]);
    }
    return protocols(call)
        .filter(protocol -> protocol.startsWith(SUBPROTOCOL))
        .findFirst()
        .map(protocol -> decode(protocol.substring(SUBPROTOCOL.length())));
  }

  /** Returns the offered WebSocket protocols without the token; empty if none remain. */
  public static Optional<String> otherProtocols(HttpCall call) {
    return Optional.of(protocols(call).filter(protocol -> !protocol.startsWith(SUBPROTOCOL))
        .collect(Collectors.joining(", "))).filter(others -> !others.isEmpty());
  }

  private static Stream<String> protocols(HttpCall call) {
    return call.headers(PROTOCOLS).stream()
        .flatMap(header -> Arrays.stream(header.split(",", -1)))
        .map(String::strip);
  }

  private static String decode(String base64) {
    try {
      return new String(Base64.getUrlDecoder().decode(base64), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw new BadCredentials("the token in the WebSocket protocol is not valid base64url");
    }
  }
}
