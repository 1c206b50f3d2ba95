package dev.keelson.serving.http;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The path and query of a request, parsed as Go does it.
 *
 * @param raw as on the wire
 * @param pathOctets decoded, one character for each byte
 * @param rawQuery undecoded, without the question mark
 */
public record RequestTarget(String raw, String pathOctets, String rawQuery) {
  /** Throws IllegalArgumentException if the text is not a valid request target. */
  public static RequestTarget parse(String text) {
    refuseControls(text);
    int queryStart = text.indexOf('?');
    var beforeQuery = queryStart < 0 ? text : text.substring(0, queryStart);
    var query = queryStart < 0 ? "" : text.substring(queryStart + 1);
    try {
      return new RequestTarget(text, PercentEncoding.decode(path(beforeQuery), false), query);
    } catch (PercentEncoding.BadEscape bad) {
      throw new IllegalArgumentException(bad);
    }
  }

  private static void refuseControls(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) == 0x7f) {
        throw new IllegalArgumentException("request target contains a control character");
      }
    }
  }

  private static String path(String beforeQuery) {
    if (beforeQuery.startsWith("/") || beforeQuery.equals("*")) {
      return beforeQuery;
    }
    int scheme = beforeQuery.indexOf("://");
    if (scheme < 0) {
      throw new IllegalArgumentException("invalid request target: " + beforeQuery);
    }
    int slash = beforeQuery.indexOf('/', scheme + 3);
    return slash < 0 ? "/" : beforeQuery.substring(slash);
  }

  public String path() {
    return PercentEncoding.text(pathOctets);
  }

  Map<String, List<String>> query() {
    var query = new LinkedHashMap<String, List<String>>();
    for (var pair : FormPairs.parse(rawQuery).pairs()) {
      query.computeIfAbsent(PercentEncoding.text(pair.name()), _ -> new ArrayList<>(1))
          .add(PercentEncoding.text(pair.value()));
    }
    return query;
  }
}
