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
  private final Map<StructShape, DeclType> known = new HashMap<>();

  /** Converts a shape. {@code name} is the name of an object type, and the prefix for nested types. */
  public DeclType of(String name, Shape shape) {
    return switch (shape) {
      case StructShape struct -> struct(name, struct);
      case ListShape list -> DeclType.list(of(name + ".@idx", list.items()), 0);
      case MapShape map -> DeclType.map(of(name + ".@elem", map.values()), 0);
      case AnyShape _ -> DeclType.ANY;
      case ScalarShape scalar -> switch (scalar) {
        case STRING, DURATION, QUANTITY -> DeclType.TEXT;
        case BOOL -> DeclType.BOOL;
        case INT32, INT64 -> DeclType.INT;
        case DOUBLE -> DeclType.of(SimpleType.DOUBLE);
        case BYTES -> DeclType.of(SimpleType.BYTES);
        case TIME, MICRO_TIME -> DeclType.TIME;
        case INT_OR_STRING -> DeclType.ANY;
      };
    };
  }

  /** Converts a struct. A recursive reference gets the dynamic type. */
  private DeclType struct(String name, StructShape struct) {
    var existing = known.putIfAbsent(struct, DeclType.ANY);
    if (existing != null) {
      return existing;
    }
    var fields = new HashMap<String, DeclType>();
    for (var field : struct.fields()) {
      Identifiers.expressible(field.name())
          .ifPresent(known -> fields.put(known, of(name + "." + known, field.shape())));
    }
    var type = struct.isOpen() && fields.isEmpty() ? DeclType.ANY : DeclType.object(name, Map.copyOf(fields), 2);
    known.put(struct, type);
    return type;
  }
}
