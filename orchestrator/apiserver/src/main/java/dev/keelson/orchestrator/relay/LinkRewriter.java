package dev.keelson.orchestrator.relay;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the links of a page that was fetched through a proxy, so that they lead through the proxy too
 * (apimachinery's proxy transport).
 *
 * @param prefix the path of the proxy; empty if the page is served at its own path
 * @param authority host and port of the page's server
 */
record LinkRewriter(String prefix, String authority) {
  private static final Pattern ATTRIBUTE = Pattern.compile("(?i)(\\s(?:action|background|cite|codebase|data|formaction"
      + "|href|icon|longdesc|manifest|poster|profile|src)\\s*=\\s*)(?:([\"'])([^\"']*)\\2|([^\\s\"'>]+))");
  private static final Pattern ABSOLUTE = Pattern.compile("(?i)https?://([^/?#]*)(.*)");

  boolean isNeeded() {
    return !prefix.isEmpty();
  }

  /** Rewrites all links of an HTML page. */
  String rewriteHtml(String html) {
    return ATTRIBUTE.matcher(html).replaceAll(found -> Matcher.quoteReplacement(found.group(1) + (found.group(2) == null
        ? rewrite(found.group(4)) : found.group(2) + rewrite(found.group(3)) + found.group(2))));
  }

  /** Rewrites one link. Relative links and links to other servers work as they are. */
  String rewrite(String link) {
    var absolute = ABSOLUTE.matcher(link);
    var path = absolute.matches() && absolute.group(1).equals(authority)
        ? "/" + absolute.group(2).replaceFirst("^/", "") : link;
    boolean fromRoot = path.startsWith("/") && !path.startsWith("//") && !path.startsWith(prefix + "/");
    return fromRoot ? prefix + path : link;
  }
}
