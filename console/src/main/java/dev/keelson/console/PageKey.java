package dev.keelson.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.serving.http.HttpCall;
import java.security.MessageDigest;
import java.util.List;

/**
 * The value that a page sends in {@link RequestCheck#HEADER}. A session requires the value of its login. Browsers send
 * the cookie to every port of the host, such as a node port or a port-forward; a random key in the storage of the
 * console's origin makes the cookie useless there.
 */
public final class PageKey {
  /** A page cannot add headers to a WebSocket's handshake. */
  private static final String PARAMETER = "consoleKey";

  /** What a client without a key sends in the header. */
  private static final String NONE = "1";
  private static final int CHARACTERS_MAX = 128;

  private PageKey() {}

  public static String of(HttpCall call) {
    var key = call.header(RequestCheck.HEADER)
        .or(() -> call.query().getOrDefault(PARAMETER, List.of()).stream().findFirst()).orElse(NONE);
    return key.substring(0, Math.min(key.length(), CHARACTERS_MAX));
  }

  /** Whether the request has the key that {@link #of} returned at the login. */
  public static boolean matches(HttpCall call, String key) {
    return MessageDigest.isEqual(of(call).getBytes(UTF_8), key.getBytes(UTF_8));
  }
}
