package dev.keelson.orchestrator.authn;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.user.BadCredentials;
import java.util.List;

/** Compares the audiences of a token with the accepted ones. */
public final class Audiences {
  private Audiences() {}

  /** Returns the intersection, in the order of {@code asking}. */
  static List<String> common(List<String> asking, List<String> meant) {
    return asking.stream().filter(meant::contains).distinct().toList();
  }

  public static List<String> commonOrRefuse(List<String> asking, List<String> meant) {
    var common = common(asking, meant);
    if (common.isEmpty()) {
      throw new BadCredentials(
          "token audiences %s is invalid for the target audiences %s".formatted(quoted(meant), quoted(asking)));
    }
    return common;
  }

  private static String quoted(List<String> audiences) {
    return "[" + String.join(" ", audiences.stream().map(GoQuote::quote).toList()) + "]";
  }
}
