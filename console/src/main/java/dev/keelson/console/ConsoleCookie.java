package dev.keelson.console;

import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cookie that scripts cannot read. Over HTTPS, it is Secure and its name has the prefix {@code __Host-}, so that
 * neither another host nor a plain HTTP page can set it. Browsers reject both over plain HTTP.
 */
public final class ConsoleCookie {
  private static final String PREFIX = "keelson-console-";

  private final String name;
  private final String sameSite;

  private ConsoleCookie(String name, String sameSite) {
    this.name = PREFIX + name;
    this.sameSite = sameSite;
  }

  /** Each mode has its own cookie, because a cluster and a store may share a host, and cookies ignore ports. */
  public static ConsoleCookie session(String mode) {
    return new ConsoleCookie(mode, "Strict");
  }

  /** Returns the cookie of a login in progress, which the browser also sends after an identity provider's redirect. */
  public static ConsoleCookie login() {
    return new ConsoleCookie("login", "Lax");
  }

  /** The cookie's value. It may authenticate only a request that has passed the {@link CsrfCheck}. */
  public Optional<String> read(HttpCall call) {
    var start = name(call) + "=";
    return call.headers("cookie").stream().flatMap(ConsoleCookie::pairs).filter(pair -> pair.startsWith(start))
        .map(pair -> pair.substring(start.length())).filter(value -> !value.isEmpty()).findFirst();
  }

  /** The value may contain only characters of base64url, and dots. */
  public Header set(HttpCall call, String value, Duration lifetime) {
    return new Header("Set-Cookie", name(call) + "=" + value + "; Path=/; Max-Age=" + lifetime.toSeconds()
        + "; HttpOnly; SameSite=" + sameSite + (isSecure(call) ? "; Secure" : ""));
  }

  public Header clear(HttpCall call) {
    return set(call, "", Duration.ZERO);
  }

  /** Removes the console's cookies from a Cookie header; empty if no other cookie remains. */
  public static Optional<String> removeFrom(String header) {
    return !isMentionedIn(header) ? Optional.of(header)
        : Optional.of(pairs(header).filter(pair -> !isMentionedIn(pair)).collect(Collectors.joining("; ")))
            .filter(others -> !others.isEmpty());
  }

  /** Searches values too, because the value of a nameless cookie can pose as {@code name=value}. */
  public static boolean isMentionedIn(String header) {
    return header.toLowerCase(Locale.ROOT).contains(PREFIX);
  }

  private String name(HttpCall call) {
    return isSecure(call) ? "__Host-" + name : name;
  }

  private static boolean isSecure(HttpCall call) {
    return call.scheme().equals("https");
  }

  private static Stream<String> pairs(String header) {
    return Arrays.stream(header.split(";", -1)).map(String::strip).filter(pair -> !pair.isEmpty());
  }
}
