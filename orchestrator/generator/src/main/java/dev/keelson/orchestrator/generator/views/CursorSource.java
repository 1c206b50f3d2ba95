package dev.keelson.orchestrator.generator.views;

import dev.keelson.orchestrator.generator.views.FieldType.ListOf;
import dev.keelson.orchestrator.generator.views.FieldType.MapOf;
import dev.keelson.orchestrator.generator.views.FieldType.Struct;
import java.util.Set;

/** Writes the cursor of a struct, with which validation reads it. The model's {@code FieldValue} describes cursors. */
final class CursorSource {
  /** The methods without parameters that every cursor has. A field with such a name gets the suffix "Field". */
  private static final Set<String> RESERVED = Set.of("blank", "duplicate", "entries", "errorCount", "fieldName", "flag",
      "items", "keys", "legacyRules", "node", "notFound", "number", "orEmptyMap", "orZero", "path", "present",
      "release", "size", "text", "view", "withLegacyRules");

  private CursorSource() {}

  static String javaPackage(TypeName struct) {
    return "dev.keelson.orchestrator.rules.fields." + struct.groupVersion().replace('/', '.');
  }

  static String name(TypeName struct) {
    return struct.name() + "Field";
  }

  static String of(Types types, TypeName struct) {
    var code = new StringBuilder("""
        import com.fasterxml.jackson.databind.JsonNode;
        import dev.keelson.orchestrator.rules.check.*;

        public final class %1$s extends FieldValue {
          public %1$s(FieldValue parent, Object step) { super(parent, step); }
          private %1$s(JsonNode node, FieldValue place) { super(node, place); }
          public static %1$s of(FieldValue value) { return new %1$s(value.node(), value); }
          @Override public %1$s with(JsonNode value) { return new %1$s(value, this); }
          @Override public %1$s shownAs(FieldValue place) { return new %1$s(node(), place); }
          public %2$s view() { return %2$s.of(node()); }

        """.formatted(name(struct), struct.javaPackage() + "." + struct.name()));
    types.fields(struct).forEach(field -> code.append(child(struct, field)));
    return code.append("}\n").toString();
  }

  private static String child(TypeName owner, Field field) {
    return switch (field.type()) {
      case ListOf(Struct item) -> container(field, "ListField", cursor(item, owner));
      case MapOf(Struct value) -> container(field, "MapField", cursor(value, owner));
      case Struct struct ->
          method(field, cursor(struct, owner), "new %s(this, \"%s\")".formatted(cursor(struct, owner), field.json()));
      case ListOf _ -> method(field, "ListField<FieldValue>", "scalars(\"" + field.json() + "\")");
      default -> method(field, "FieldValue", "at(\"" + field.json() + "\")");
    };
  }

  private static String container(Field field, String container, String item) {
    var type = container + "<" + item + ">";
    return method(field, type, "new %s(this, \"%s\", %s::new)".formatted(type, field.json(), item));
  }

  private static String method(Field field, String type, String expression) {
    var name = JavaNames.method(field.json());
    return "  public %s %s() { return %s; }\n"
        .formatted(type, RESERVED.contains(name) ? name + "Field" : name, expression);
  }

  private static String cursor(Struct struct, TypeName user) {
    var type = struct.name();
    return type.groupVersion().equals(user.groupVersion()) ? name(type) : javaPackage(type) + "." + name(type);
  }
}
