package dev.keelson.orchestrator.custom.validation;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the formats in a CustomResourceDefinition that Kubernetes does not know, and so does not check. */
public final class UnrecognizedFormats {
  /** The known formats, without hyphens, which do not matter in the name of a format. */
  private static final Set<String> KNOWN = Set.of("bsonobjectid", "uri", "email", "hostname", "ipv4", "ipv6", "cidr",
      "mac", "uuid", "uuid3", "uuid4", "uuid5", "isbn", "isbn10", "isbn13", "creditcard", "ssn", "hexcolor", "rgbcolor",
      "byte", "password", "date", "duration", "datetime");

  private UnrecognizedFormats() {}

  /** Returns one warning for each unknown format that the old CRD, which may be absent, does not have. */
  public static List<String> warnings(
      CustomResourceDefinition definition, CustomResourceDefinition old, Release release) {
    var formats = unknownFormats(definition, release);
    formats.removeAll(unknownFormats(old, release));
    return formats.stream().map(format -> "unrecognized format " + GoQuote.quote(format)).toList();
  }

  private static Set<String> unknownFormats(CustomResourceDefinition definition, Release release) {
    var found = new LinkedHashSet<String>();
    definition.spec().versions().forEach(version -> collect(version.schema().openAPIV3Schema(), found, release));
    return found;
  }

  private static boolean isKnown(String format, String type, Release release) {
    if (!type.equals("string") && !release.atLeast(Release.V1_36)) {
      return true;
    }
    return switch (type) {
      case "", "string" -> KNOWN.contains(format.replace("-", "")) || Formats.isName(format, release);
      case "integer" -> format.equals("int32") || format.equals("int64");
      case "number" -> format.equals("float") || format.equals("double");
      default -> false;
    };
  }

  private static void collect(JSONSchemaProps schema, Set<String> found, Release release) {
    if (!schema.isPresent()) {
      return;
    }
    var format = schema.format();
    if (!format.isEmpty() && !isKnown(format, schema.type(), release)) {
      found.add(format);
    }
    schema.properties().values().forEach(inner -> collect(inner, found, release));
    collect(Subschemas.items(schema), found, release);
    collect(Subschemas.values(schema), found, release);
  }
}
