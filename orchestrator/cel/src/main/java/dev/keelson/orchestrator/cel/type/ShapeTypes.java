package dev.keelson.orchestrator.cel.type;

import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import java.util.HashMap;
import java.util.Map;

/** Derives CEL types from the schema of built-in kinds. Only the thread that creates an instance uses it. */
public final class ShapeTypes {
  private final Map<StructShape, Declared> known = new HashMap<>();

  /** Converts a shape. {@code name} is the name of an object type, and the prefix for nested types. */
  public Declared of(String name, Shape shape) {
    return switch (shape) {
      case StructShape struct -> struct(name, struct);
      case ListShape list -> Declared.list(of(name + ".@idx", list.items()), 0);
      case MapShape map -> Declared.map(of(name + ".@elem", map.values()), 0);
      case AnyShape _ -> Declared.ANY;
      case ScalarShape scalar -> switch (scalar) {
        case STRING, DURATION, QUANTITY -> Declared.TEXT;
        case BOOL -> Declared.BOOL;
        case INT32, INT64 -> Declared.INT;
        case DOUBLE -> Declared.of(SimpleType.DOUBLE);
        case BYTES -> Declared.of(SimpleType.BYTES);
        case TIME, MICRO_TIME -> Declared.TIME;
        case INT_OR_STRING -> Declared.ANY;
      };
    };
  }

  /** Converts a struct. A recursive reference gets the dynamic type. */
  private Declared struct(String name, StructShape struct) {
    var there = known.putIfAbsent(struct, Declared.ANY);
    if (there != null) {
      return there;
    }
    var fields = new HashMap<String, Declared>();
    for (var field : struct.fields()) {
      Identifiers.expressible(field.name())
          .ifPresent(known -> fields.put(known, of(name + "." + known, field.shape())));
    }
    var type = struct.isOpen() && fields.isEmpty() ? Declared.ANY : Declared.object(name, Map.copyOf(fields), 2);
    known.put(struct, type);
    return type;
  }
}
