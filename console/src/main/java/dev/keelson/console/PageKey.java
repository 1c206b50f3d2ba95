package dev.keelson.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.serving.http.HttpCall;
import java.security.MessageDigest;
import java.util.List;

/**
 * Binds a session to a random key that the page sends in {@link CsrfCheck#HEADER} with the login and every request.
 * Browsers send the cookie to every port of the host, such as a node port or a port-forward. Only the console's origin
 * can read the key, so the cookie is useless on those ports.
 */
public final class PageKey {
  /** The query parameter that carries the key in a WebSocket handshake, to which a page cannot add headers. */
  private static final String PARAMETER = "consoleKey";

  /** The header value of a client that has no key. */
  private static final String NONE = "1";
  private static final int CHARACTERS_MAX = 128;

  private PageKey() {}

  public static String of(HttpCall call) {
    var key = call.header(CsrfCheck.HEADER)
        .or(() -> call.query().getOrDefault(PARAMETER, List.of()).stream().findFirst()).orElse(NONE);
    return key.substring(0, Math.min(key.length(), CHARACTERS_MAX));
  }

  /** Whether the request has the key that {@link #of} returned at the login. */
  public static boolean matches(HttpCall call, String key) {
    return MessageDigest.isEqual(of(call).getBytes(UTF_8), key.getBytes(UTF_8));
  }
}
