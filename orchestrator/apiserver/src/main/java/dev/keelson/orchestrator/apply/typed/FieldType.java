package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.Field;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.ListType;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;

/**
 * How a field or item may be managed: its shape, and whether it is atomic.
 *
 * @param atomic whether it is owned as a whole
 * @param always the zero value that Go serializes for an unset field; missing if Go omits the field
 */
public record FieldType(Shape shape, boolean atomic, JsonNode always) {
  private static final FieldType ANY = new FieldType(AnyShape.ANY, false, MissingNode.getInstance());
  private static final ObjectNode EMPTY = JsonNodeFactory.instance.objectNode();

  public static FieldType of(Shape shape) {
    return new FieldType(shape, isAtomic(shape), MissingNode.getInstance());
  }

  public FieldType member(String name) {
    return switch (shape) {
      case StructShape struct -> struct.field(name).map(field -> of(field, struct.isCustom())).orElse(ANY);
      case MapShape map -> of(map.values());
      case AnyShape _, ListShape _, ScalarShape _ -> ANY;
    };
  }

  public FieldType item() {
    return shape instanceof ListShape list ? of(list.items()) : ANY;
  }

  /** Whether the name is a field of the schema rather than a map key. */
  public boolean hasField(String name) {
    return shape instanceof StructShape struct && struct.field(name).isPresent();
  }

  /** Whether both values can be compared member by member. Null and missing values fit any type. */
  boolean isMap(JsonNode left, JsonNode right) {
    return switch (shape) {
      case StructShape _, MapShape _ -> !atomic && isObjectOrNothing(left) && isObjectOrNothing(right);
      case AnyShape _ -> !atomic && isObjectOrNothing(left) && isObjectOrNothing(right)
          && (left.isObject() || right.isObject());
      case ListShape _, ScalarShape _ -> false;
    };
  }

  /** Whether both values can be compared item by item. */
  boolean isList(JsonNode left, JsonNode right) {
    return shape instanceof ListShape && !atomic && isArrayOrNothing(left) && isArrayOrNothing(right);
  }

  /** Returns the value, or Go's zero value for a missing one. */
  JsonNode orZero(JsonNode value) {
    return value.isMissingNode() ? always : value;
  }

  /** A field's atomicity overrides that of its struct type. */
  private static FieldType of(Field field, boolean custom) {
    var shape = field.shape();
    if (shape instanceof AnyShape && !custom) {
      return new FieldType(shape, true, always(field)); // a RawExtension is owned as a whole
    }
    return new FieldType(shape, shape instanceof StructShape ? field.atomic() : isAtomic(shape), always(field));
  }

  private static boolean isAtomic(Shape shape) {
    return switch (shape) {
      case ListShape list -> list.type() == ListType.ATOMIC;
      case MapShape map -> map.atomic();
      case ScalarShape _ -> true;
      case StructShape struct -> struct.atomic();
      case AnyShape _ -> false;
    };
  }

  /**
   * Go always writes structs that are not pointers and fields without {@code omitempty}, so the mere presence of {@code
   * spec} is not owned.
   */
  private static JsonNode always(Field field) {
    boolean struct = field.shape() instanceof StructShape || field.shape() == ScalarShape.MICRO_TIME
        || (field.shape() == ScalarShape.TIME && !field.name().equals("creationTimestamp"));
    var absent = field.pointer() || (field.omitEmpty() && !struct);
    return absent ? MissingNode.getInstance() : switch (field.shape()) {
      case StructShape _ -> EMPTY;
      case ListShape _, MapShape _, AnyShape _ -> NullNode.instance;
      case ScalarShape scalar -> zero(scalar);
    };
  }

  private static JsonNode zero(ScalarShape scalar) {
    return switch (scalar) {
      case STRING, DURATION, BYTES -> TextNode.valueOf("");
      case BOOL -> BooleanNode.FALSE;
      case INT32, INT64, DOUBLE, INT_OR_STRING -> LongNode.valueOf(0);
      case QUANTITY -> TextNode.valueOf("0");
      case TIME, MICRO_TIME -> NullNode.instance;
    };
  }

  private static boolean isObjectOrNothing(JsonNode value) {
    return value.isObject() || value.isNull() || value.isMissingNode();
  }

  private static boolean isArrayOrNothing(JsonNode value) {
    return value.isArray() || value.isNull() || value.isMissingNode();
  }
}
