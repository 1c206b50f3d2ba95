package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.gotext.GoQuote;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the formats of strings in a CustomResourceDefinition that Kubernetes does not know, and so does not check. */
public final class UnrecognizedFormats {
  /** Without hyphens, which do not matter in the name of a format. */
  private static final Set<String> KNOWN = Set.of("bsonobjectid", "uri", "email", "hostname", "ipv4", "ipv6", "cidr",
      "mac", "uuid", "uuid3", "uuid4", "uuid5", "isbn", "isbn10", "isbn13", "creditcard", "ssn", "hexcolor", "rgbcolor",
      "byte", "password", "date", "duration", "datetime");

  private UnrecognizedFormats() {}

  /** Each once, and only those that the old definition, which may be missing, does not have. */
  public static List<String> warnings(JsonNode definition, JsonNode old) {
    var formats = in(definition);
    formats.removeAll(in(old));
    return formats.stream().map(format -> "unrecognized format " + GoQuote.quote(format)).toList();
  }

  private static Set<String> in(JsonNode definition) {
    var found = new LinkedHashSet<String>();
    definition.path("spec").path("versions")
        .forEach(version -> collect(version.path("schema").path("openAPIV3Schema"), found));
    return found;
  }

  private static void collect(JsonNode schema, Set<String> found) {
    if (!schema.isObject()) {
      return;
    }
    var format = schema.path("format").asText();
    if (schema.path("type").asText().equals("string") && !format.isEmpty()
        && !KNOWN.contains(format.replace("-", ""))) {
      found.add(format);
    }
    schema.path("properties").forEach(inner -> collect(inner, found));
    List.of("items", "additionalProperties").forEach(inner -> collect(schema.path(inner), found));
  }
}
