package dev.keelson.orchestrator.cel.type;

import com.google.common.collect.ImmutableMap;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The type of a value (apiserver's DeclType).
 *
 * @param most the maximum number of characters, items or entries; 0 if not applicable
 * @param least the minimum size in JSON, in bytes
 * @param fields the fields of an object, by the names that expressions use
 * @param item the element type of a list or map
 */
public record DeclType(
    CelType type, long most, long least, Map<String, DeclType> fields, Optional<DeclType> item) {
  /** The dynamic type. */
  public static final DeclType ANY = simple(SimpleType.DYN, 0, 1);

  public static final DeclType TEXT = simple(SimpleType.STRING, 0, 2);
  public static final DeclType BOOL = simple(SimpleType.BOOL, 0, 4);
  public static final DeclType INT = simple(SimpleType.INT, 0, 1);
  public static final DeclType TIME = simple(SimpleType.TIMESTAMP, 0, 12);

  public DeclType {
    fields = Map.copyOf(fields);
  }

  static DeclType simple(CelType type, long most, long least) {
    return new DeclType(type, most, least, Map.of(), Optional.empty());
  }

  /** Returns a type without size limits, such as the result type of an expression. */
  public static DeclType of(CelType type) {
    return simple(type, 0, 1);
  }

  /** Returns a type that expressions can use only through functions. */
  public static DeclType opaque(String name) {
    return simple(OpaqueType.create(name), 0, 1);
  }

  public static DeclType list(DeclType item, long most) {
    return new DeclType(ListType.create(item.type()), most, 2, Map.of(), Optional.of(item));
  }

  /** Returns a map type with string keys. */
  public static DeclType map(DeclType item, long most) {
    return new DeclType(MapType.create(SimpleType.STRING, item.type()), most, 2, Map.of(), Optional.of(item));
  }

  /** Returns an object type, whose name must be unique among the object types of an expression. */
  public static DeclType object(String name, Map<String, DeclType> fields, long least) {
    ImmutableMap<String, CelType> types = fields.entrySet().stream()
        .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, field -> field.getValue().type()));
    var type = StructType.create(name, types.keySet(), field -> Optional.ofNullable(types.get(field)));
    return new DeclType(type, 0, least, fields, Optional.empty());
  }

  public DeclType optional() {
    return simple(OptionalType.create(type), 0, 1);
  }

  /** Visits this type, if it is an object type, and all nested object types, by name. */
  public void forEachObjectType(BiConsumer<String, CelType> action) {
    if (type instanceof StructType) {
      action.accept(type.name(), type);
    }
    fields.values().forEach(field -> field.forEachObjectType(action));
    item.ifPresent(each -> each.forEachObjectType(action));
  }
}
