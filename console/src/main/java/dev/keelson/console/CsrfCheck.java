package dev.keelson.console;

import dev.keelson.serving.http.HttpCall;
import java.util.Optional;

/** Detects cross-site request forgery. SameSite is not enough: another port of the host counts as the same site. */
public final class CsrfCheck {
  /** Another origin can send this header only after a CORS preflight, which no server allows. */
  public static final String HEADER = "X-Keelson-Console";

  private CsrfCheck() {}

  /** Why the request cannot be from the console's page; empty if it can. */
  public static Optional<String> problem(HttpCall call) {
    // A page cannot add headers to a WebSocket's handshake.
    boolean socket = isUpgrade(call);
    if (!socket && call.header(HEADER).isEmpty()) {
      return Optional.of("the request lacks the header " + HEADER);
    }
    var site = call.header("sec-fetch-site");
    if (site.isPresent()) {
      // Only the browser sets it, and it stays true when a reverse proxy rewrites the Host header.
      return site.get().equals("same-origin") ? Optional.empty() : Optional.of("the request is from another origin");
    }
    var origin = call.header("origin");
    if (origin.isEmpty()) {
      return socket || !isRead(call) ? Optional.of("the request lacks the header Origin") : Optional.empty();
    }
    return isSameOrigin(origin.get(), call) ? Optional.empty()
        : Optional.of("the request is from another origin; a reverse proxy must preserve the Host header");
  }

  /** Whether the request may change something: a write, or an upgrade such as a WebSocket. */
  public static boolean isUnsafe(HttpCall call) {
    return !isRead(call) || isUpgrade(call);
  }

  private static boolean isUpgrade(HttpCall call) {
    return call.header("upgrade").isPresent();
  }

  private static boolean isRead(HttpCall call) {
    return call.method().equals("GET") || call.method().equals("HEAD");
  }

  /** An HTTPS page may reach a plain HTTP server through a proxy that terminates TLS, but not the reverse. */
  private static boolean isSameOrigin(String origin, HttpCall call) {
    return call.header("host")
        .filter(host -> origin.equalsIgnoreCase(call.scheme() + "://" + host)
            || origin.equalsIgnoreCase("https://" + host))
        .isPresent();
  }
}
