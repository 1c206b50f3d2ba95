package dev.keelson.orchestrator.generator.views;

import dev.keelson.orchestrator.generator.views.FieldType.Enumeration;
import dev.keelson.orchestrator.generator.views.FieldType.ListOf;
import dev.keelson.orchestrator.generator.views.FieldType.MapOf;
import dev.keelson.orchestrator.generator.views.FieldType.Scalar;
import dev.keelson.orchestrator.generator.views.FieldType.Struct;
import java.util.Locale;

/** Writes the methods of one field of a view (see the model's {@code View}). Each call uses its own instance. */
final class Accessors {
  private final Types types;
  private final TypeName owner;
  private final Field field;
  private final String name;
  private final String constant;
  private final String node;
  private final StringBuilder code = new StringBuilder();

  private Accessors(Types types, TypeName owner, Field field) {
    this.types = types;
    this.owner = owner;
    this.field = field;
    name = JavaNames.capitalized(field.json());
    constant = constant(field);
    node = "json().path(" + constant + ")";
  }

  static String of(Types types, TypeName owner, Field field) {
    return new Accessors(types, owner, field).all();
  }

  static String constant(Field field) {
    return JavaNames.constant(field.json()) + "_FIELD";
  }

  private String all() {
    code.append("\n  public static final String %s = \"%s\";\n".formatted(constant, field.json()));
    switch (field.type()) {
      case Scalar scalar -> scalar(scalar);
      case Enumeration enumeration -> {
        getter(enumeration.boxed(owner), enumeration.valueType(owner) + ".read(" + node + ")");
        setter("", enumeration.boxed(owner), enumeration.valueType(owner) + ".write(value)");
        setterIfUnset(enumeration.boxed(owner), "writeIfEmpty");
        text();
      }
      case Struct struct -> {
        container(struct.boxed(owner), struct.boxed(owner) + ".of(%s)", "ensureObject");
        setter("", struct.boxed(owner), "value.json()");
      }
      case ListOf(var items) -> list(items);
      case MapOf(var values) -> {
        var type = values.valueType(owner);
        container("MapView<" + values.boxed(owner) + ">", "new MapView<>(%s, " + type + ")", "ensureObject");
        setter("", field.type().boxed(owner), "MapView.write(value, " + type + ")");
      }
    }
    method("boolean", "has" + name, "json().hasNonNull(" + constant + ")");
    code.append("  public %s remove%s() { tree().remove(%s); return this; }\n".formatted(owner.name(), name, constant));
    return code.toString();
  }

  private void scalar(Scalar scalar) {
    var type = switch (scalar) {
      case BOOLEAN, INT, LONG, DOUBLE -> scalar.name().toLowerCase(Locale.ROOT);
      default -> scalar.boxed(owner);
    };
    // Go writes its zero time as null, so every time can be absent.
    boolean isTime = scalar == Scalar.TIME || scalar == Scalar.MICRO_TIME;
    if (scalar == Scalar.ANY || !(field.pointer() || isTime)) {
      getter(type, switch (scalar) {
        case STRING -> node + ".asText(\"\")";
        case BOOLEAN, INT, LONG, DOUBLE -> node + ".as" + JavaNames.capitalized(type) + "()";
        default -> scalar.valueType(owner) + ".read(" + node + ")";
      });
    } else if (scalar == Scalar.INT || scalar == Scalar.LONG) {
      var optional = "Optional" + JavaNames.capitalized(type);
      getter(optional, "read" + optional + "(" + constant + ")");
    } else {
      getter("Optional<" + scalar.boxed(owner) + ">", "readOptional(%s, ValueType.%s)".formatted(constant, scalar));
    }
    setter("", type, scalar.valueType(owner) + ".write(value)");
    switch (scalar) {
      case TIME, MICRO_TIME, QUANTITY, BYTES -> text();
      case STRING -> setterIfUnset(type, "writeIfEmpty");
      case BOOLEAN, INT, LONG, INT_OR_STRING -> setterIfUnset(type, field.pointer() ? "writeIfAbsent" : "writeIfEmpty");
      case DOUBLE, ANY -> { }
    }
  }

  private void list(FieldType items) {
    var item = "<" + items.boxed(owner) + ">";
    var type = items.valueType(owner);
    if (items instanceof Struct(var struct) && (types.isCondition(struct) || types.has(struct, "name"))) {
      var key = types.isCondition(struct) ? "type" : "name";
      container("KeyedList" + item, "new KeyedList<>(%s, " + type + ", \"" + key + "\")", "ensureArray");
    } else {
      container("ListView" + item, "new ListView<>(%s, " + type + ")", "ensureArray");
    }
    setter("", "Collection" + item, "ListView.write(value, " + type + ")");
  }

  /** Adds accessors for the unparsed text, which messages and copies need. */
  private void text() {
    method("String", JavaNames.method(field.json()) + "Text", node + ".asText(\"\")");
    setter("Text", "String", "ValueType.STRING.write(value)");
  }

  private void container(String type, String wrapper, String ensure) {
    getter(type, wrapper.replace("%s", node));
    method(type, "edit" + name, wrapper.replace("%s", ensure + "(" + constant + ")"));
  }

  private void getter(String type, String expression) {
    method(type, JavaNames.method(field.json()), expression);
  }

  private void method(String type, String method, String expression) {
    code.append("  public %s %s() { return %s; }\n".formatted(type, method, expression));
  }

  private void setter(String suffix, String type, String expression) {
    code.append("  public %s set%s%s(%s value) { write(%s, %s); return this; }\n"
        .formatted(owner.name(), name, suffix, type, constant, expression));
  }

  private void setterIfUnset(String type, String writer) {
    code.append("  public void set%sIfUnset(%s value) { %s(%s, %s, value); }\n"
        .formatted(name, type, writer, constant, field.type().valueType(owner)));
  }
}
