package dev.keelson.orchestrator.relay;

import dev.keelson.console.ConsoleCookie;
import dev.keelson.console.CsrfCheck;
import dev.keelson.serving.http.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Isolates proxied backends from the web console, whose origin their responses share. The console's cookies are
 * protected even if this server has no console, because another server on the same host may have set them.
 */
final class ConsoleIsolation {
  /** Omits allow-same-origin. Browsers enforce every policy, so the backend's own policy cannot relax this one. */
  private static final Header SANDBOX = new Header("Content-Security-Policy",
      "sandbox allow-scripts allow-forms allow-popups allow-modals allow-downloads");

  /** Response headers that affect the whole origin, not only on the backend's pages. */
  private static final Set<String> ORIGIN_WIDE = Set.of("clear-site-data", "service-worker-allowed");

  private ConsoleIsolation() {}

  /** The headers of a request, without the console's cookies and its page key. */
  static List<Header> request(List<Header> headers) {
    var kept = new ArrayList<Header>();
    for (var header : headers) {
      if (header.name().equalsIgnoreCase("cookie")) {
        ConsoleCookie.removeFrom(header.value()).ifPresent(others -> kept.add(new Header(header.name(), others)));
      } else if (!header.name().equalsIgnoreCase(CsrfCheck.HEADER)) {
        kept.add(header);
      }
    }
    return kept;
  }

  /** The headers of a backend's response, without those that would change the console's state. */
  static List<Header> response(List<Header> headers, boolean sandboxed) {
    var kept = new ArrayList<>(headers);
    kept.removeIf(header -> header.name().equalsIgnoreCase("set-cookie")
        && ConsoleCookie.isMentionedIn(header.value()));
    if (sandboxed) {
      kept.removeIf(header -> ORIGIN_WIDE.contains(header.name().toLowerCase(Locale.ROOT)));
      kept.add(SANDBOX);
    }
    return kept;
  }
}
