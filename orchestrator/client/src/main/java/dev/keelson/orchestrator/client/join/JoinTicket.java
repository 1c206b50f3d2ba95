package dev.keelson.orchestrator.client.join;

import java.net.URI;
import java.util.List;

/**
 * The value of {@code --join}: {@code TOKEN@https://SERVER:PORT}. Further servers of the cluster may follow, separated
 * by commas.
 */
public record JoinTicket(JoinToken token, List<String> servers) {
  private static final String FORMAT_HINT = "write it as abcdef.0123456789abcdef@https://SERVER:6443, "
      + "as \"keelson token\" prints it";
  private static final int PORT_MAX = 65_535;

  public JoinTicket {
    servers = List.copyOf(servers);
  }

  /** Parses a ticket, or throws an {@link IllegalArgumentException} whose message omits the secret. */
  public static JoinTicket parse(String text) {
    if (text.matches("(?s)\\s*[\"'\\p{Pi}].*")) {
      throw new IllegalArgumentException("the token is malformed: remove the quotes around it, and " + FORMAT_HINT);
    }
    int at = text.indexOf('@');
    var token = JoinToken.parse(at < 0 ? text.strip() : text.substring(0, at).strip()).orElseThrow(
        () -> new IllegalArgumentException("the token is incomplete or malformed: " + FORMAT_HINT));
    if (at < 0) {
      throw new IllegalArgumentException("the token has no server URL: " + FORMAT_HINT);
    }
    var servers = List.of(text.substring(at + 1).strip().split("\\s*,\\s*", -1));
    return new JoinTicket(token, servers.stream().map(JoinTicket::parseServerUrl).distinct().toList());
  }

  /**
   * Checks the URL of an API server, and returns it without a final slash.
   *
   * @throws IllegalArgumentException that says what is wrong
   */
  public static String parseServerUrl(String text) {
    if (text.contains("@")) {
      throw new IllegalArgumentException("the token must be given once, before the first server: " + FORMAT_HINT);
    }
    try {
      var uri = URI.create(text.replaceFirst("/$", ""));
      if ("https".equals(uri.getScheme()) && uri.getHost() != null && uri.getPath().isEmpty()
          && uri.getPort() <= PORT_MAX && uri.getQuery() == null && uri.getFragment() == null) {
        return uri.toString();
      }
    } catch (IllegalArgumentException unreadable) {
      // Reported below.
    }
    throw new IllegalArgumentException("\"" + text + "\" is not the URL of an API server: " + FORMAT_HINT);
  }

  /** The whole ticket, including its secrets. */
  public String text() {
    return token.text() + "@" + String.join(",", servers);
  }

  @Override
  public String toString() {
    return token + "@" + String.join(",", servers);
  }
}
