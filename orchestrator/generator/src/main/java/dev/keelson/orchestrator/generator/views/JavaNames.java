package dev.keelson.orchestrator.generator.views;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/** Derives Java's names from those of Kubernetes. */
final class JavaNames {
  private JavaNames() {}

  /** {@code x-kubernetes-map-type} gives {@code XKubernetesMapType}. */
  static String capitalized(String json) {
    return Stream.of(json.split("[^A-Za-z0-9]+", -1)).filter(word -> !word.isEmpty())
        .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1)).collect(Collectors.joining());
  }

  /** A keyword gets a suffix: {@code default} gives {@code defaultValue}. */
  static String method(String json) {
    var capitalized = capitalized(json);
    var name = Character.toLowerCase(capitalized.charAt(0)) + capitalized.substring(1);
    return SourceVersion.isKeyword(name) ? name + "Value" : name;
  }

  /** {@code podIPs} gives {@code POD_IPS}, and {@code JSONPatch} gives {@code JSON_PATCH}. */
  static String constant(String text) {
    return text.replace("*", "ALL").replace("$", "").replace("+", "_PLUS_").replaceAll("-(?=\\d)", "_MINUS_")
        .replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})|[^A-Za-z0-9_]", "_").toUpperCase(Locale.ROOT);
  }

  /** The resource of a kind, by Kubernetes' convention. */
  static String plural(String kind) {
    var name = kind.toLowerCase(Locale.ROOT);
    if (name.endsWith("ss") || name.endsWith("us")) {
      return name + "es";
    }
    return name.endsWith("s") ? name : name.replaceFirst("y$", "ie") + "s";
  }
}
