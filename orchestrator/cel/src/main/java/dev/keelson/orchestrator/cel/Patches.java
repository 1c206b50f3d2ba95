package dev.keelson.orchestrator.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.primitives.UnsignedLong;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;

/** Converts the result of a mutation's expression to JSON. Each call uses its own instance. */
public final class Patches {
  /** The size limit of a request. A value may contain another many times, so its cost does not bound its size. */
  private static final long SIZE_MAX = 3 << 20;
  private static final int DEPTH_MAX = 200;
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private long size;

  private Patches() {}

  /** Throws a {@link BadExpression} unless the result is an {@code Object}. */
  public static ObjectNode applyConfiguration(Object result) {
    if (result instanceof Initializer object && object.type().equals(Initializer.OBJECT)) {
      return new Patches().object(object, Initializer.OBJECT, 0);
    }
    throw new BadExpression("unsupported return type from ApplyConfiguration expression");
  }

  /** Throws a {@link BadExpression} unless the result is a list of {@code JSONPatch}. */
  public static ArrayNode jsonPatch(Object result) {
    if (result instanceof Collection<?> list && list.stream()
        .allMatch(item -> item instanceof Initializer each && each.type().equals(Initializer.JSON_PATCH))) {
      var patches = new Patches();
      var operations = JSON.arrayNode();
      list.forEach(item -> operations.add(patches.object((Initializer) item, "", 0)));
      return operations;
    }
    throw new BadExpression("type mismatch: JSONPatchType.expression should evaluate to array of JSONPatch");
  }

  /** {@code type} is the name that an initializer must have here; empty for any. */
  private JsonNode json(Object value, String type, int depth) {
    size += 1 + switch (value) {
      case String text -> text.length();
      case CelByteString bytes -> bytes.size();
      default -> 1;
    };
    if (size > SIZE_MAX || depth > DEPTH_MAX) {
      throw new BadExpression("the patch is larger than 3 MB, or nested deeper than " + DEPTH_MAX + " levels");
    }
    return switch (value) {
      case String text -> JSON.textNode(text);
      case Boolean flag -> JSON.booleanNode(flag);
      case Long number -> JSON.numberNode(number);
      case UnsignedLong number -> JSON.numberNode(number.bigIntegerValue());
      case Double number when Double.isFinite(number) -> JSON.numberNode(number);
      case NullValue _ -> JSON.nullNode();
      case CelByteString bytes -> JSON.textNode(Base64.getEncoder().encodeToString(bytes.toByteArray()));
      case Instant time -> JSON.textNode(time.toString());
      case Initializer object when !type.isEmpty() && !object.type().equals(type) ->
          throw new BadExpression("type mismatch: unexpected type name \"" + object.type() + "\", expected \"" + type
              + "\", which matches field name path from root Object type");
      case Initializer object -> object(object, object.type(), depth);
      case Map<?, ?> map -> object(map, type, depth);
      case Collection<?> list ->
          JSON.arrayNode().addAll(list.stream().map(item -> json(item, type, depth + 1)).toList());
      default ->
          throw new BadExpression("the patch contains a value that JSON cannot represent: convert it to a string");
    };
  }

  private ObjectNode object(Map<?, ?> members, String type, int depth) {
    var object = JSON.objectNode();
    members.forEach((key, value) -> {
      if (!(key instanceof String name)) {
        throw new BadExpression("the patch contains a map whose keys are not strings");
      }
      size += name.length();
      object.set(name, json(value, type.isEmpty() ? "" : type + "." + name, depth + 1));
    });
    return object;
  }
}
