package dev.keelson.orchestrator.generator.views;

import dev.keelson.orchestrator.generator.views.FieldType.ListOf;
import dev.keelson.orchestrator.generator.views.FieldType.Scalar;
import dev.keelson.orchestrator.generator.views.FieldType.Struct;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the class that is the view of a struct. */
final class ViewSource {
  private ViewSource() {}

  static String of(Types types, TypeName struct, boolean isBuiltIn) {
    var fields = types.fields(struct);
    var condition = conditionType(types, fields).map(type -> type.referenceFrom(struct));
    var parents = (types.isObject(struct) ? "ApiObject" : "View")
        + (types.isCondition(struct) ? " implements AnyCondition" : "")
        + condition.map(type -> " implements HasConditions<" + type + ">").orElse("");
    var code = new StringBuilder("""
        import com.fasterxml.jackson.databind.JsonNode;
        import com.fasterxml.jackson.databind.node.MissingNode;
        import dev.keelson.orchestrator.types.*;
        import dev.keelson.orchestrator.value.*;
        import dev.keelson.orchestrator.view.*;
        import java.time.Instant;
        import java.util.*;

        public final class %1$s extends %2$s {
          public static final ValueType<%1$s> VALUES = ValueType.struct(%1$s::new);
          public static final %1$s ABSENT = new %1$s(MissingNode.getInstance());

          private %1$s(JsonNode json) { super(json); }
          public static %1$s of(JsonNode json) { return new %1$s(json); }
          /** New, and without any field. */
          public static %1$s empty() { return new %1$s(newTree()); }
          @Override public %1$s copy() { return new %1$s(copiedTree()); }
          /** A copy whose fields can be set. It shares their values with this one. */
          public %1$s shallowCopy() { return new %1$s(Trees.shallowCopy(json())); }
          public Optional<%1$s> toOptional() { return isPresent() ? Optional.of(this) : Optional.empty(); }
          /** Removes those of its own fields that Kubernetes omits because they are empty, false or 0. */
          public %1$s omitEmpty() { removeZeros(%3$s); return this; }
        """.formatted(struct.name(), parents, omitted(fields)));
    if (isBuiltIn && types.isObject(struct)) {
      code.append(objectType(struct));
    }
    condition.ifPresent(type -> code.append("  public %1$s newCondition() { return %1$s.empty(); }\n".formatted(type)));
    for (var embedded : types.embedded(struct)) {
      code.append("  public %1$s as%2$s() { return %1$s.of(json()); }\n"
          .formatted(embedded.referenceFrom(struct), embedded.name()));
    }
    fields.forEach(field -> code.append(Accessors.of(types, struct, field)));
    return code.append("}\n").toString();
  }

  private static String objectType(TypeName kind) {
    var groupVersion = kind.groupVersion().split("/", -1);
    return """

          public static final ObjectType<%1$s> TYPE =
              new ObjectType<>(dev.keelson.orchestrator.schema.Kind.groupOf("%2$s"), "%3$s", "%4$s", "%1$s", VALUES);
          /** New, with apiVersion and kind. */
          public static %1$s create() { return TYPE.create(); }
        """.formatted(kind.name(), groupVersion[0], groupVersion[1], JavaNames.plural(kind.name()));
  }

  private static Optional<TypeName> conditionType(Types types, List<Field> fields) {
    for (var field : fields) {
      if (field.json().equals("conditions") && field.type() instanceof ListOf(Struct(var item))) {
        return Optional.of(item).filter(types::isCondition);
      }
    }
    return Optional.empty();
  }

  private static String omitted(List<Field> fields) {
    return fields.stream().filter(field -> field.omitEmpty() && !field.pointer()).filter(ViewSource::hasEmptyValue)
        .map(Accessors::constant).collect(Collectors.joining(", "));
  }

  /** Whether omitempty applies. Go never omits a value that it represents as a struct. */
  private static boolean hasEmptyValue(Field field) {
    return switch (field.type()) {
      case Struct _ -> false;
      case Scalar.TIME, Scalar.MICRO_TIME, Scalar.QUANTITY, Scalar.INT_OR_STRING, Scalar.ANY -> false;
      default -> true;
    };
  }
}
