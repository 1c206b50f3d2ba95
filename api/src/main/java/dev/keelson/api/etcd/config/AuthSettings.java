package dev.keelson.api.etcd.config;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How users authenticate.
 *
 * @param tokenOptions the options that follow the token type in {@code --auth-token}, by name
 * @param certificateNames whether the name in a client's certificate is that of a user
 */
public record AuthSettings(
    TokenKind tokens, Map<String, String> tokenOptions, Duration tokenIdleMax, int bcryptCost,
    boolean certificateNames) {
  /** The first word of {@code --auth-token}. */
  public enum TokenKind { SIMPLE, JWT }

  public AuthSettings {
    tokenOptions = Map.copyOf(tokenOptions);
  }

  static AuthSettings read(FlagValues values) throws ConfigException {
    var parts = values.list("auth-token");
    TokenKind kind = switch (parts.isEmpty() ? "" : parts.getFirst()) {
      case "simple", "" -> TokenKind.SIMPLE;
      case "jwt" -> TokenKind.JWT;
      default -> throw values.invalidValue("auth-token", "expected 'simple', or 'jwt' with its options");
    };
    var options = new LinkedHashMap<String, String>();
    for (String option : parts.subList(Math.min(1, parts.size()), parts.size())) {
      int equals = option.indexOf('=');
      if (equals <= 0) {
        throw values.invalidValue("auth-token", "expected options such as ttl=10m, got " + option);
      }
      options.put(option.substring(0, equals), option.substring(equals + 1));
    }
    return new AuthSettings(kind, options,
        Duration.ofSeconds(values.number("auth-token-ttl", 1, Integer.MAX_VALUE)),
        (int) values.number("bcrypt-cost", 4, 31),
        values.bool("client-cert-auth"));
  }
}
