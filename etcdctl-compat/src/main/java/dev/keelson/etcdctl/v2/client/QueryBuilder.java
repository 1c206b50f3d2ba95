package dev.keelson.etcdctl.v2.client;

import dev.keelson.base.Octets;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes the parameters of a query or a form, sorted by name as Go's client does. Only the main thread uses it. */
final class QueryBuilder {
  private static final String PATH_LITERALS = "-_.~$&+,/:;=@";

  private final SortedMap<String, String> values = new TreeMap<>();

  QueryBuilder with(String name, String value) {
    values.put(name, value);
    return this;
  }

  QueryBuilder withUnlessEmpty(String name, String value) {
    return value.isEmpty() ? this : with(name, value);
  }

  QueryBuilder withIf(boolean wanted, String name) {
    return wanted ? with(name, "true") : this;
  }

  /** Returns a form body, or a query without its question mark. */
  String encoded() {
    var text = new StringBuilder();
    values.forEach((name, value) -> text.append(text.isEmpty() ? "" : "&")
        .append(encode(name)).append('=').append(encode(value)));
    return text.toString();
  }

  String asQuery() {
    return values.isEmpty() ? "" : "?" + encoded();
  }

  /** Java keeps the asterisk and escapes the tilde; Go does it the other way round. */
  private static String encode(String text) {
    var octets = new String(Octets.of(text), StandardCharsets.ISO_8859_1);
    return URLEncoder.encode(octets, StandardCharsets.ISO_8859_1).replace("*", "%2A").replace("%7E", "~");
  }

  /** Percent-encodes a path as Go does. */
  static String encodePath(String text) {
    var path = new StringBuilder();
    for (var octet : Octets.of(text)) {
      var character = (char) (octet & 0xff);
      if (character < 0x80 && (Character.isLetterOrDigit(character) || PATH_LITERALS.indexOf(character) >= 0)) {
        path.append(character);
      } else {
        path.append('%').append(Character.toUpperCase(Character.forDigit(character >> 4, 16)))
            .append(Character.toUpperCase(Character.forDigit(character & 15, 16)));
      }
    }
    return path.toString();
  }
}
