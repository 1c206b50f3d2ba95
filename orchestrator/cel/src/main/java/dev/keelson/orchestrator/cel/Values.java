package dev.keelson.orchestrator.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.keelson.orchestrator.cel.type.Identifiers;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import dev.keelson.orchestrator.value.SchemaDuration;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;

/** Converts JSON to CEL values. The schema decides which strings are times, and which numbers are floating-point. */
public final class Values {
  private Values() {}

  /** Converts a value that has no schema. */
  public static Object of(JsonNode value) {
    return of(value, JSONSchemaProps.ABSENT);
  }

  /** Converts a value recursively. */
  public static Object of(JsonNode value, JSONSchemaProps schema) {
    return switch (value.getNodeType()) {
      case STRING -> text(value.textValue(), schema.format());
      case BOOLEAN -> value.booleanValue();
      case NUMBER -> isInteger(value, schema) ? (Object) value.longValue() : value.doubleValue();
      case ARRAY -> {
        var items = new ArrayList<Object>();
        var itemSchema = JSONSchemaProps.of(schema.items());
        value.forEach(item -> items.add(of(item, itemSchema)));
        yield switch (schema.xKubernetesListType().orElse("")) {
          case "set" -> new UnorderedList(items, List.of());
          case "map" -> new UnorderedList(items, schema.xKubernetesListMapKeys().stream()
              .map(Identifiers::escaped).toList());
          default -> items;
        };
      }
      case OBJECT -> object(value, schema);
      case NULL, MISSING, POJO, BINARY -> NullValue.NULL_VALUE;
    };
  }

  /** An integer field may hold 2.0 until the object is stored. */
  private static boolean isInteger(JsonNode number, JSONSchemaProps schema) {
    var type = schema.type();
    return number.isIntegralNumber() ? !type.equals("number")
        : type.equals("integer") && number.canConvertToExactIntegral() && number.canConvertToLong();
  }

  private static Object object(JsonNode value, JSONSchemaProps schema) {
    var members = new LinkedHashMap<String, Object>();
    var properties = schema.properties();
    var others = JSONSchemaProps.of(schema.additionalProperties());
    for (var member : value.properties()) {
      var name = member.getKey();
      boolean property = properties.containsKey(name);
      if (property && member.getValue().isNull()) {
        continue; // to has(), a null field is absent, unlike a null in a map
      }
      members.put(property ? Identifiers.escaped(name) : name,
          of(member.getValue(), property ? properties.getOrZero(name) : others));
    }
    return members;
  }

  private static Object text(String text, String format) {
    return switch (format) {
      case "date-time" -> time(text);
      case "date" -> time(text + "T00:00:00Z");
      case "duration" -> SchemaDuration.find(text).orElse(Duration.ZERO);
      case "byte" -> CelByteString.of(Base64.getDecoder().decode(text));
      default -> text;
    };
  }

  private static Object time(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException _) {
      return Instant.EPOCH;
    }
  }
}
