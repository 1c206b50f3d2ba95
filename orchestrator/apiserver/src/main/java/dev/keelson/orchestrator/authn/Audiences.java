package dev.keelson.orchestrator.authn;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.user.BadCredentials;
import java.util.List;

/** Compares the audiences of a token with the accepted ones. */
public final class Audiences {
  private Audiences() {}

  /** Returns the intersection, in the order of {@code accepted}. */
  static List<String> common(List<String> accepted, List<String> inToken) {
    return accepted.stream().filter(inToken::contains).distinct().toList();
  }

  public static List<String> commonOrRefuse(List<String> accepted, List<String> inToken) {
    var common = common(accepted, inToken);
    if (common.isEmpty()) {
      throw new BadCredentials(
          "token audiences %s is invalid for the target audiences %s".formatted(quoted(inToken), quoted(accepted)));
    }
    return common;
  }

  private static String quoted(List<String> audiences) {
    return "[" + String.join(" ", audiences.stream().map(GoQuote::quote).toList()) + "]";
  }
}
