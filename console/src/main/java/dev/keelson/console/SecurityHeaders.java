package dev.keelson.console;

import dev.keelson.serving.http.Header;
import java.util.ArrayList;
import java.util.List;

/** The response headers that restrict what a browser does with the console. Callers may add to the returned lists. */
public final class SecurityHeaders {
  private static final String POLICY = "Content-Security-Policy";
  private static final String CACHE = "Cache-Control";
  private static final List<Header> COMMON = List.of(
      new Header("X-Content-Type-Options", "nosniff"),
      new Header("X-Frame-Options", "DENY"),
      new Header("Referrer-Policy", "same-origin"),
      new Header("Cross-Origin-Resource-Policy", "same-origin"));

  /** The policy for responses that are not meant to be opened as a page, such as an SVG image. */
  private static final Header DENY_ALL = new Header(POLICY, "default-src 'none'; frame-ancestors 'none'");

  private SecurityHeaders() {}

  /** Returns the headers for a session's data, which must not be cached. */
  public static List<Header> data() {
    return with(DENY_ALL, new Header(CACHE, "no-store"));
  }

  /** Returns the headers for a file whose name contains the hash of its content. */
  static List<Header> asset() {
    return with(DENY_ALL, new Header(CACHE, "public, max-age=31536000, immutable"),
        new Header("Vary", "Accept-Encoding"));
  }

  /** @param nonce allows the style elements that the editor and the terminal create */
  static List<Header> page(String nonce) {
    return with(new Header(POLICY, "default-src 'none'; script-src 'self'; style-src 'self' 'nonce-" + nonce + "'; "
            + "img-src 'self'; connect-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'"),
        new Header(CACHE, "no-store"), new Header("Cross-Origin-Opener-Policy", "same-origin"));
  }

  private static List<Header> with(Header... more) {
    var all = new ArrayList<>(COMMON);
    all.addAll(List.of(more));
    return all;
  }
}
