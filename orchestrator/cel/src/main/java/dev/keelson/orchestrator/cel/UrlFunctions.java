package dev.keelson.orchestrator.cel;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Url;

/** Functions for URLs: absolute ones, or absolute paths (apiserver's cel/library/urls). */
final class UrlFunctions {
  private static final CelType URL = OpaqueType.create("kubernetes.URL");
  private static final ValueType<Url> SELF = new ValueType<>(URL, Url.class);
  private static final ValueType<String> TEXT = new ValueType<>(SimpleType.STRING, String.class);

  private UrlFunctions() {}

  static void add(Functions functions) {
    functions
        .global("isURL", SimpleType.BOOL, TEXT, text -> Url.problems(text).isEmpty())
        .global("url", URL, TEXT, UrlFunctions::url)
        .member("getScheme", SimpleType.STRING, SELF, Url::scheme)
        .member("getHost", SimpleType.STRING, SELF, Url::host)
        .member("getHostname", SimpleType.STRING, SELF, Url::hostname)
        .member("getPort", SimpleType.STRING, SELF, Url::port)
        .member("getEscapedPath", SimpleType.STRING, SELF, Url::escapedPath)
        .member("getQuery", MapType.create(SimpleType.STRING, ListType.create(SimpleType.STRING)), SELF, Url::query);
  }

  private static Url url(String text) {
    try {
      return Url.parse(text);
    } catch (InvalidValue e) {
      throw new IllegalArgumentException("URL parse error during conversion from string: " + e.text(), e);
    }
  }
}
