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
public record Declared(
    CelType type, long most, long least, Map<String, Declared> fields, Optional<Declared> item) {
  /** The dynamic type. */
  public static final Declared ANY = simple(SimpleType.DYN, 0, 1);

  public static final Declared TEXT = simple(SimpleType.STRING, 0, 2);
  public static final Declared BOOL = simple(SimpleType.BOOL, 0, 4);
  public static final Declared INT = simple(SimpleType.INT, 0, 1);
  public static final Declared TIME = simple(SimpleType.TIMESTAMP, 0, 12);

  public Declared {
    fields = Map.copyOf(fields);
  }

  static Declared simple(CelType type, long most, long least) {
    return new Declared(type, most, least, Map.of(), Optional.empty());
  }

  /** Returns a type without size limits, such as the result type of an expression. */
  public static Declared of(CelType type) {
    return simple(type, 0, 1);
  }

  /** Returns a type that expressions can use only through functions. */
  public static Declared opaque(String name) {
    return simple(OpaqueType.create(name), 0, 1);
  }

  public static Declared list(Declared item, long most) {
    return new Declared(ListType.create(item.type()), most, 2, Map.of(), Optional.of(item));
  }

  /** Returns a map type with string keys. */
  public static Declared map(Declared item, long most) {
    return new Declared(MapType.create(SimpleType.STRING, item.type()), most, 2, Map.of(), Optional.of(item));
  }

  /** Returns an object type, whose name must be unique among the object types of an expression. */
  public static Declared object(String name, Map<String, Declared> fields, long least) {
    ImmutableMap<String, CelType> types = fields.entrySet().stream()
        .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, field -> field.getValue().type()));
    var type = StructType.create(name, types.keySet(), field -> Optional.ofNullable(types.get(field)));
    return new Declared(type, 0, least, fields, Optional.empty());
  }

  public Declared optional() {
    return simple(OptionalType.create(type), 0, 1);
  }

  /** Visits this type, if it is an object type, and all nested object types, by name. */
  public void objects(BiConsumer<String, CelType> taker) {
    if (type instanceof StructType) {
      taker.accept(type.name(), type);
    }
    fields.values().forEach(field -> field.objects(taker));
    item.ifPresent(each -> each.objects(taker));
  }
}
