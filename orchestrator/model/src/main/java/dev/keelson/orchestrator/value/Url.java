package dev.keelson.orchestrator.value;

import dev.keelson.base.GoQuote;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An absolute URL or an absolute path, as Go's net/url reads it. Java's URI refuses much that Go accepts, such as
 * blanks in a path, and finds no host in {@code https://a_b/}.
 *
 * @param host with its port; decoded
 * @param rawPath as it was written
 * @param rawQuery as it was written
 */
public record Url(String scheme, String host, String rawPath, String rawQuery) {
  private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*+:");
  private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2}).{0,2}");
  private static final Pattern ASCII_ESCAPE = Pattern.compile("%(?!25)[0-7]\\p{XDigit}");
  private static final Pattern NOT_IN_HOST = Pattern.compile("[ #/?@\\\\^`{|}]");
  private static final Pattern USER = Pattern.compile("[\\w.:~!$&'()*+,;=%@-]*+");
  private static final Pattern ESCAPED_PATH = Pattern.compile("[\\w.:~!$&'()*+,;=%@/\\[\\]-]*+");
  private static final Pattern PLAIN_IN_PATH = Pattern.compile("[\\w.:~$&+,;=@/-]");

  /** Checks the text as a request target, which has no fragment, like Go's ParseRequestURI. */
  public static List<String> problems(String text) {
    try {
      var _ = read(text, true);
      return List.of();
    } catch (InvalidValue e) {
      return List.of("parse " + GoQuote.quote(text) + ": " + e.text());
    }
  }

  /** Parses a URL without its fragment. Throws {@link InvalidValue} with Go's message. */
  public static Url parse(String text) {
    var problems = problems(text);
    if (!problems.isEmpty()) {
      throw new InvalidValue(problems.getFirst());
    }
    return read(text.split("#", 2)[0], false);
  }

  /** @param isRequestUri whether a path may begin with two slashes */
  private static Url read(String text, boolean isRequestUri) {
    require(text.chars().noneMatch(each -> each < ' ' || each == 0x7f), "net/url: invalid control character in URL");
    require(!text.isEmpty(), "empty url");
    require(!text.startsWith(":"), "missing protocol scheme");
    var found = SCHEME.matcher(text);
    var scheme = found.lookingAt() ? text.substring(0, found.end() - 1).toLowerCase(Locale.ROOT) : "";
    var parts = text.substring(scheme.isEmpty() ? 0 : found.end()).split("\\?", 2);
    var rest = parts[0];
    var query = parts.length > 1 ? parts[1] : "";
    if (!rest.startsWith("/") && !text.equals("*")) {
      require(!scheme.isEmpty(), "invalid URI for request");
      return new Url(scheme, "", "", query);
    }
    var host = "";
    if (rest.startsWith("//") && (!scheme.isEmpty() || (!isRequestUri && !rest.startsWith("///")))) {
      int slash = rest.indexOf('/', 2);
      host = hostOf(rest.substring(2, slash < 0 ? rest.length() : slash));
      rest = slash < 0 ? "" : rest.substring(slash);
    }
    refuseMatch(BAD_ESCAPE, rest, "invalid URL escape %s");
    return new Url(scheme, host, rest, query);
  }

  private static String hostOf(String authority) {
    int at = authority.lastIndexOf('@');
    var host = authority.substring(at + 1);
    require(!host.startsWith("[") || host.contains("]"), "missing ']' in host");
    int colon = host.startsWith("[") ? host.lastIndexOf(']') + 1 : host.lastIndexOf(':');
    var port = colon < 0 ? "" : host.substring(colon);
    require(port.matches("(:\\d*+)?"), "invalid port " + GoQuote.quote(port) + " after host");
    refuseMatch(BAD_ESCAPE, authority, "invalid URL escape %s");
    refuseMatch(ASCII_ESCAPE, host, "invalid URL escape %s");
    refuseMatch(NOT_IN_HOST, host, "invalid character %s in host name");
    require(USER.matcher(authority.substring(0, at + 1)).matches(), "net/url: invalid userinfo");
    return URLDecoder.decode(host.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new InvalidValue(problem);
    }
  }

  private static void refuseMatch(Pattern pattern, String text, String problem) {
    var found = pattern.matcher(text);
    if (found.find()) {
      throw new InvalidValue(problem.replace("%s", GoQuote.quote(found.group())));
    }
  }

  /** Returns the host without the port, and without the brackets of an IPv6 address. */
  public String hostname() {
    var name = host.replaceFirst(":\\d*+$", "");
    return name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name;
  }

  /** Returns the port; empty if there is none. */
  public String port() {
    var last = host.substring(host.lastIndexOf(':') + 1);
    return host.contains(":") && last.matches("\\d*+") ? last : "";
  }

  /** Returns the path as written if it is fully escaped; otherwise decodes and re-escapes it. */
  public String escapedPath() {
    if (ESCAPED_PATH.matcher(rawPath).matches()) {
      return rawPath;
    }
    // One character for each byte, whether the bytes are UTF-8 or not.
    var bytes = new String(rawPath.replace("+", "%2B").getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    return URLDecoder.decode(bytes, StandardCharsets.ISO_8859_1).chars().mapToObj(Character::toString)
        .map(each -> PLAIN_IN_PATH.matcher(each).matches() ? each : "%%%02X".formatted((int) each.charAt(0)))
        .collect(Collectors.joining());
  }

  /** Parses the query, skipping pairs with a semicolon or an invalid escape. */
  public Map<String, List<String>> query() {
    var query = new LinkedHashMap<String, List<String>>();
    for (var pair : rawQuery.split("&", -1)) {
      if (!pair.isEmpty() && !pair.contains(";") && !BAD_ESCAPE.matcher(pair).find()) {
        var parts = pair.split("=", 2);
        query.computeIfAbsent(URLDecoder.decode(parts[0], StandardCharsets.UTF_8), _ -> new ArrayList<>())
            .add(parts.length > 1 ? URLDecoder.decode(parts[1], StandardCharsets.UTF_8) : "");
      }
    }
    return query;
  }
}
